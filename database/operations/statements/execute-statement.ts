import type { ReturnConsumedCapacity } from "../../responses/capacity.js";
import { jsonResponse } from "../../responses/json-bytes.js";
import { cachedStatement } from "../../partiql/statement-cache.js";
import type { ParsedStatement, SelectStatement } from "../../../core/partiql/statement.js";
import * as members from "../../validation/members.js";
import { structure } from "../../validation/shape.js";
import { STATEMENT_ACTIONS, statementPermissions } from "./statement-permissions.js";
import type { Operation } from "../operation.js";
import { PAGE_RESULT_BYTES } from "../traits.js";
import { select } from "./select.js";
import { withPartiqlMessages } from "./statement-error.js";
import {
  canonicalParameters,
  effectOfStatements,
  existsOutsideTransaction,
  PARAMETERS,
  STATEMENT,
  tablesOfStatements,
} from "./statement-members.js";
import { isWrite, planWrite, runWriteStatement } from "./write.js";

interface ExecuteStatementRequest {
  readonly Statement: string;
  readonly Parameters?: readonly unknown[];
  readonly ConsistentRead?: boolean;
  readonly NextToken?: string;
  readonly ReturnConsumedCapacity?: ReturnConsumedCapacity;
  readonly Limit?: number;
  readonly ReturnValuesOnConditionCheckFailure?: string;
}

export const executeStatement: Operation<ExecuteStatementRequest> = {
  name: "ExecuteStatement",
  api: "DynamoDB",
  effect: (input) => effectOfStatements([input]),
  resultBytesMax: (input) => (effectOfStatements([input]) === "read" ? PAGE_RESULT_BYTES : 0),
  hasResponseBody: true,
  actions: STATEMENT_ACTIONS,
  shape: structure("ExecuteStatementInput", {
    Statement: STATEMENT,
    Parameters: PARAMETERS,
    ConsistentRead: members.BOOLEAN,
    NextToken: { kind: "string", lengthMin: 1, lengthMax: 32_768 },
    ReturnConsumedCapacity: members.RETURN_CONSUMED_CAPACITY,
    Limit: { kind: "integer", javaType: "Integer", min: 1 },
    ReturnValuesOnConditionCheckFailure: members.RETURN_VALUES_ON_FAILURE,
  }),
  tablesIn: ({ Statement: text }) => tablesOfStatements([text]),

  permissions(request, services) {
    return statementPermissions([request], { capacity: request.ReturnConsumedCapacity }, services);
  },

  async run(request, context, services) {
    return await withPartiqlMessages(async () => {
      const { Statement: text, ConsistentRead, ReturnConsumedCapacity } = request;
      const parsed = cachedStatement(text);
      const parameters = canonicalParameters(request.Parameters);
      if (isWrite(parsed)) {
        const onFailure = request.ReturnValuesOnConditionCheckFailure;
        const planned = planWrite(parsed, { parameters, onFailure }, services);
        const { item, capacity } = await runWriteStatement(
          planned,
          ReturnConsumedCapacity,
          context,
          services,
        );
        return jsonResponse({ Items: item === undefined ? [] : [item], ConsumedCapacity: capacity });
      }
      if (parsed.statement.kind === "exists") throw existsOutsideTransaction();
      return await select(
        {
          parsed: parsed as ParsedStatement<SelectStatement>,
          owner: { text, parameters },
          limit: request.Limit,
          nextToken: request.NextToken,
          ...(ConsistentRead !== undefined && { ConsistentRead }),
          ...(ReturnConsumedCapacity !== undefined && { ReturnConsumedCapacity }),
        },
        context,
        services,
      );
    });
  },
};
