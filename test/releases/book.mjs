/** The function of the recorded trigger (application.ts). */
export async function handler({ Records }) {
  for (const { dynamodb } of Records) {
    const id = dynamodb.Keys.id.S;
    if (id === process.env.FAIL_ON) throw new Error("the order cannot be booked");
    process.stdout.write(`got order ${id}\n`);
  }
}
