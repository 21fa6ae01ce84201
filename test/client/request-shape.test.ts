import { describe, expect, it } from "vitest";
import { fromWire, toWire } from "../../client/request-shape.js";

describe("converting a client request to DynamoDB JSON", () => {
  it("capitalizes member names, marshals items and keys, and leaves attribute names unchanged", () => {
    expect(
      toWire({
        tableName: "t",
        key: { id: "x" },
        consistentRead: true,
        limit: undefined,
        expressionAttributeNames: { "#n": "itemName" },
        expressionAttributeValues: { ":v": { tableName: 1 } },
      }),
    ).toEqual({
      TableName: "t",
      Key: { id: { S: "x" } },
      ConsistentRead: true,
      ExpressionAttributeNames: { "#n": "itemName" },
      ExpressionAttributeValues: { ":v": { M: { tableName: { N: "1" } } } },
    });
  });

  it("does not take the key of a tag for the key of an item", () => {
    expect(toWire({ tags: [{ key: "team", value: "a" }] })).toEqual({ Tags: [{ Key: "team", Value: "a" }] });
  });

  it("marshals the parameters of PartiQL statements", () => {
    const statement = {
      statement: "SELECT * FROM t WHERE a = ? AND b = ?",
      parameters: [1, { tableName: "x" }],
    };
    const wire = {
      Statement: statement.statement,
      Parameters: [{ N: "1" }, { M: { tableName: { S: "x" } } }],
    };
    expect(toWire(statement)).toEqual(wire);
    expect(toWire({ statements: [statement] })).toEqual({ Statements: [wire] });
  });

  it("leaves the table names in a batch request unchanged", () => {
    expect(
      toWire({
        requestItems: {
          myTable: [{ putRequest: { item: { id: 1 } } }, { deleteRequest: { key: { id: 2 } } }],
          other: { keys: [{ id: 3 }], consistentRead: true },
        },
      }),
    ).toEqual({
      RequestItems: {
        myTable: [
          { PutRequest: { Item: { id: { N: "1" } } } },
          { DeleteRequest: { Key: { id: { N: "2" } } } },
        ],
        other: { Keys: [{ id: { N: "3" } }], ConsistentRead: true },
      },
    });
  });

  it("handles GlobalSecondaryIndexes both as a list of definitions and as a map keyed by index name", () => {
    const index = { indexName: "byA", keySchema: [{ attributeName: "a", keyType: "HASH" }] };
    const wire = { IndexName: "byA", KeySchema: [{ AttributeName: "a", KeyType: "HASH" }] };
    expect(toWire({ globalSecondaryIndexes: [index] })).toEqual({ GlobalSecondaryIndexes: [wire] });
    expect(fromWire({ GlobalSecondaryIndexes: [wire] })).toEqual({ globalSecondaryIndexes: [index] });
    expect(fromWire({ GlobalSecondaryIndexes: { ByA: { CapacityUnits: 1 } } })).toEqual({
      globalSecondaryIndexes: { ByA: { capacityUnits: 1 } },
    });
  });

  it("reports the path of a value that cannot be stored", () => {
    expect(() => toWire({ tableName: "t", item: { a: { b: undefined } } })).toThrow("item.a.b");
  });
});

describe("a response converted to the client's format", () => {
  it("has items as native values", () => {
    expect(
      fromWire({
        Items: [{ id: { S: "x" } }, { Id: { N: "1" } }],
        LastEvaluatedKey: { id: { S: "x" } },
        Count: 2,
        ScannedCount: 3,
      }),
    ).toEqual({ items: [{ id: "x" }, { Id: 1 }], lastEvaluatedKey: { id: "x" }, count: 2, scannedCount: 3 });
  });

  it("leaves table names in batch results unchanged, and returns unprocessed keys and items in a form that can be resent", () => {
    expect(
      fromWire({
        Responses: { MyTable: [{ id: { N: "1" } }] },
        UnprocessedKeys: { MyTable: { Keys: [{ id: { N: "2" } }], ConsistentRead: true } },
        UnprocessedItems: { MyTable: [{ PutRequest: { Item: { id: { N: "3" } } } }] },
      }),
    ).toEqual({
      responses: { MyTable: [{ id: 1 }] },
      unprocessedKeys: { MyTable: { keys: [{ id: 2 }], consistentRead: true } },
      unprocessedItems: { MyTable: [{ putRequest: { item: { id: 3 } } }] },
    });
  });

  it("keeps the order of a transaction's read results, and turns timestamps into Date objects", () => {
    expect(
      fromWire({ Responses: [{ Item: { id: { N: "1" } } }, {}], Table: { CreationDateTime: 1.5 } }),
    ).toEqual({ responses: [{ item: { id: 1 } }, {}], table: { creationDateTime: new Date(1500) } });
  });
});

describe("a vector in a client request", () => {
  const L = [{ N: "0.1" }, { N: "0" }, { N: "-2" }];

  it("becomes a list of short numbers, also if it is a view of a larger array", () => {
    const vector = Float32Array.of(9, 0.1, -0, -2).subarray(1);
    expect(toWire({ item: { vector }, searchVector: vector })).toEqual({
      Item: { vector: { L } },
      SearchVector: L,
    });
    expect(toWire({ searchVector: [0.1, 0, -2n] })).toEqual({ SearchVector: L });
  });

  it.each([
    [{ item: { v: Float32Array.of(1, NaN) } }, "item.v[1] is NaN, but a vector can hold only finite numbers"],
    [{ searchVector: Float32Array.of(1e39) }, "searchVector[0] is Infinity"],
    [{ searchVector: [1, -Infinity] }, "searchVector[1] is -Infinity"],
    [{ searchVector: [[1]] }, "searchVector[0] is object"],
    [{ searchVector: "beans" }, "searchVector must be a Float32Array or an array of numbers"],
  ])("is refused in %o", (request, message) => {
    expect(() => toWire(request)).toThrow(message);
  });
});
