import type * as requests from "../requests.js";

type Call<Input, Output> = (input: Input, options?: requests.CallOptions) => Promise<Output>;

/** The methods of `CoveyClient` that this folder calls. */
export interface TableClient {
  readonly describeTable: Call<requests.TableInput, requests.DescribeTableOutput>;
  readonly getItem: Call<requests.GetItemInput, requests.GetItemOutput>;
  readonly putItem: Call<requests.PutItemInput, requests.WriteOutput>;
  readonly updateItem: Call<requests.UpdateItemInput, requests.WriteOutput>;
  readonly deleteItem: Call<requests.DeleteItemInput, requests.WriteOutput>;
  readonly query: Call<requests.QueryInput, requests.PageOutput>;
  readonly scan: Call<requests.ScanInput, requests.PageOutput>;
}
