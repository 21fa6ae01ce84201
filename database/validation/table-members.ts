/** Member shapes for table requests. */
import { DISTANCE_FUNCTIONS } from "../tables/derived-data.js";
import { BOOLEAN, INDEX_NAME, PROVISIONED_THROUGHPUT } from "./members.js";
import { structure, type ListShape, type Shape } from "./shape.js";

const MODEL_NAME: Shape = { kind: "string", required: true, lengthMin: 1, lengthMax: 255 };

export const ATTRIBUTE_DEFINITIONS_ELEMENT: Shape = structure("AttributeDefinition", {
  AttributeName: MODEL_NAME,
  AttributeType: { kind: "string", required: true, values: ["B", "N", "S"] },
});
export const ATTRIBUTE_DEFINITIONS: Shape = {
  kind: "list",
  required: true,
  of: ATTRIBUTE_DEFINITIONS_ELEMENT,
};

/** An index's key schema. index-spec.ts checks the maximum number of attributes. */
const INDEX_KEY_SCHEMA: ListShape = {
  kind: "list",
  required: true,
  lengthMin: 1,
  of: structure("KeySchemaElement", {
    AttributeName: MODEL_NAME,
    KeyType: { kind: "string", required: true, values: ["HASH", "RANGE"] },
  }),
};

export const KEY_SCHEMA: Shape = { ...INDEX_KEY_SCHEMA, lengthMax: 2 };

const PROJECTION: Shape = structure(
  "Projection",
  {
    ProjectionType: { kind: "string", values: ["ALL", "INCLUDE", "KEYS_ONLY"] },
    NonKeyAttributes: {
      kind: "list",
      lengthMin: 1,
      lengthMax: 20,
      of: { kind: "string", lengthMin: 1, lengthMax: 255 },
    },
  },
  { required: true },
);

const INDEX = {
  IndexName: { ...INDEX_NAME, required: true },
  KeySchema: INDEX_KEY_SCHEMA,
  Projection: PROJECTION,
};

export const LOCAL_INDEXES: Shape = { kind: "list", of: structure("LocalSecondaryIndex", INDEX) };

export const ON_DEMAND_THROUGHPUT: Shape = structure("OnDemandThroughput", {
  MaxReadRequestUnits: { kind: "integer", javaType: "Long" },
  MaxWriteRequestUnits: { kind: "integer", javaType: "Long" },
});

export const WARM_THROUGHPUT: Shape = structure("WarmThroughput", {
  ReadUnitsPerSecond: { kind: "integer", javaType: "Long" },
  WriteUnitsPerSecond: { kind: "integer", javaType: "Long" },
});

export const ACROSS_ACCOUNTS: Shape = { kind: "unsupported", feature: "Global tables across accounts" };

const VECTOR_INDEX: Readonly<Record<string, Shape>> = {
  IndexName: INDEX.IndexName,
  VectorAttribute: structure("VectorAttributeDefinition", { AttributeName: MODEL_NAME }, { required: true }),
  SearchSchema: {
    kind: "list",
    lengthMin: 1,
    of: structure("SearchSchemaElement", {
      AttributeName: MODEL_NAME,
      SearchSchemaElementType: { kind: "string", required: true, values: ["HASH", "INLINE_FILTER"] },
    }),
  },
  Projection: PROJECTION,
  Dimensions: { kind: "integer", javaType: "Long", required: true },
  DistanceFunction: { kind: "string", required: true, values: DISTANCE_FUNCTIONS },
};

export const VECTOR_INDEXES: Shape = { kind: "list", of: structure("VectorIndex", VECTOR_INDEX) };

export const VECTOR_INDEX_UPDATES: Shape = {
  kind: "list",
  lengthMin: 1,
  of: structure("VectorIndexUpdate", {
    Create: structure("CreateVectorIndexAction", VECTOR_INDEX),
    Delete: structure("DeleteVectorIndexAction", { IndexName: INDEX.IndexName }),
  }),
};

const INDEX_THROUGHPUT = {
  ProvisionedThroughput: PROVISIONED_THROUGHPUT,
  OnDemandThroughput: ON_DEMAND_THROUGHPUT,
  WarmThroughput: WARM_THROUGHPUT,
};

export const GLOBAL_INDEXES: Shape = {
  kind: "list",
  of: structure("GlobalSecondaryIndex", { ...INDEX, ...INDEX_THROUGHPUT }),
};

export const GLOBAL_INDEX_UPDATES: Shape = {
  kind: "list",
  of: structure("GlobalSecondaryIndexUpdate", {
    Update: structure("UpdateGlobalSecondaryIndexAction", {
      IndexName: INDEX.IndexName,
      ...INDEX_THROUGHPUT,
    }),
    Create: structure("CreateGlobalSecondaryIndexAction", { ...INDEX, ...INDEX_THROUGHPUT }),
    Delete: structure("DeleteGlobalSecondaryIndexAction", { IndexName: INDEX.IndexName }),
  }),
};

export const BILLING_MODE: Shape = { kind: "string", values: ["PROVISIONED", "PAY_PER_REQUEST"] };

export const SSE_SPECIFICATION: Shape = structure("SSESpecification", {
  Enabled: BOOLEAN,
  SSEType: { kind: "string", values: ["AES256", "KMS"] },
  KMSMasterKeyId: { kind: "string", lengthMin: 1, lengthMax: 2_048 },
});

/** The name of a table that a restore or import creates. It cannot be an ARN. */
export const NEW_TABLE_NAME: Shape = { ...INDEX_NAME, required: true };

/** Members shared by CreateTable and UpdateTable, in DynamoDB's order. */
export const SETTINGS: Readonly<Record<string, Shape>> = {
  StreamSpecification: structure("StreamSpecification", {
    StreamEnabled: { kind: "boolean", required: true },
    StreamViewType: {
      kind: "string",
      values: ["NEW_IMAGE", "OLD_IMAGE", "NEW_AND_OLD_IMAGES", "KEYS_ONLY"],
    },
  }),
  SSESpecification: SSE_SPECIFICATION,
  OnDemandThroughput: ON_DEMAND_THROUGHPUT,
  TableClass: { kind: "string", values: ["STANDARD", "STANDARD_INFREQUENT_ACCESS"] },
  DeletionProtectionEnabled: BOOLEAN,
};
