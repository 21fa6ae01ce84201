/** Flags for a JVM that lives for a minute, and spends most of its CPU time on loading classes. */
export const CHEAP_JVM = [
  ...["-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:-UsePerfData"],
  // Each time that the heap or the space for classes grows, there is a full collection.
  ...["-Xms256m", "-Xmx256m", "-XX:MetaspaceSize=256m"],
  // Later versions of Java may drop the last flag.
  ...[
    "-XX:+IgnoreUnrecognizedVMOptions",
    "-XX:+UnlockDiagnosticVMOptions",
    "-XX:-BytecodeVerificationRemote",
  ],
];
