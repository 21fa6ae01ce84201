/** The members of `updateTable` and `describeTable` that concern global tables. */

/** A request with one of these members can change nothing else. */
export interface GlobalTableUpdate {
  /** Exactly one. `delete` deletes the table in another region, and `disassociate` makes this region's an ordinary table. */
  readonly replicaUpdates?: readonly (
    | { readonly create: { readonly regionName: string } }
    | { readonly delete: { readonly regionName: string } }
    | {
        readonly disassociate: {
          readonly regionName: string;
          readonly disassociationMode: "WAIT_FOR_REPLICATION";
        };
      }
  )[];
  /** Must be set to false before `disassociate`. */
  readonly disassociationProtectionEnabled?: boolean;
}

/** These members are present only for a global table. */
export interface GlobalTableDescription {
  readonly globalTableVersion?: string;
  readonly disassociationProtectionEnabled?: boolean;
  /** The other regions. */
  readonly replicas?: readonly {
    readonly regionName: string;
    readonly replicaArn: string;
    readonly replicaStatus: "CREATING" | "ACTIVE" | "DELETING";
    /** Present if nothing can be sent to the region, and says why. */
    readonly replicaStatusDescription?: string;
  }[];
}
