/** What templates mean, and how their mistakes are reported. No cluster is involved. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { evaluateProject } from "../../../cli/apply/resources/desired.js";
import { readProject } from "../../../cli/apply/template/project.js";
import { CommandError } from "../../../cli/command-context.js";
import { IS_LONG } from "../../harness/mode.js";
import { REPOSITORY } from "../../support/repository.js";
import { allow, arnOf, policy, role, STREAM, table, trigger, trusting, useFiles } from "./templates.js";

const FIXTURES = join(REPOSITORY, "test/templates/fixtures");
const ARN = "arn:aws:dynamodb:eu-west-1:111111111111:table";
const CLUSTER = {
  scope: { region: "eu-west-1", accountId: "111111111111" },
  exists: (arn: string) => arn.endsWith("/known"),
  userArnOf: (name: string) => `arn:aws:iam::111111111111:user/${name}`,
  tablesOf: () => [],
  adoptedBy: () => undefined,
  madeTable: () => undefined,
  madeTrigger: () => undefined,
};
const DENY = { ...allow("dynamodb:*"), Effect: "Deny" };
const QUEUE = { Type: "AWS::SQS::Queue", Properties: { Broken: { Ref: "Nothing" } } };
const YAML = `Resources:
  Orders:
    Type: AWS::DynamoDB::Table
    Properties:
      TableName: !Sub \${AWS::StackName}-orders
      BillingMode: PAY_PER_REQUEST
      KeySchema:
        - { AttributeName: id, KeyType: HASH }
      AttributeDefinitions:
        - AttributeName: id
          AttributeType: N
`;

const write = useFiles();
const at = (path: string, options = {}) => evaluateProject(readProject(path, options), CLUSTER);
const read = (template: string | object, options = {}) => at(write("shop.yaml", template), options);
const resources = (Resources: object, options = {}) => read({ Resources }, options);

describe("functions", () => {
  const outputOf = (value: string, options = {}) =>
    read(
      `Parameters:
  Stage: { Type: String, Default: dev, AllowedValues: [dev, prod] }
  Zones: { Type: CommaDelimitedList, Default: "a, b" }
  Stored: { Type: "AWS::SSM::Parameter::Value<String>", Default: /shop/name }
  Open: { Type: String }
Mappings: { Sizes: { dev: { units: 5, account: 012345678901 } } }
Conditions:
  IsProd: !Equals [!Ref Stage, prod]
  IsDev: !Not [!Condition IsProd]
  Decided: !Or [!Equals [!Ref Open, x], !Condition IsDev]
${YAML}  Queue: { Type: AWS::SQS::Queue }
Outputs:
  Out:
    Value: ${value}
`,
      options,
    ).application;

  it.each([
    ["!Ref Orders", "shop-orders"],
    ["!GetAtt Orders.Arn", `${ARN}/shop-orders`],
    ['!Sub "${Orders.Arn}/${!Text}/${Stage}"', `${ARN}/shop-orders/\${Text}/dev`],
    ['!Sub ["${a}-${AWS::Region}", { a: !Select [1, !Ref Zones] }]', "b-eu-west-1"],
    ['!Join [":", [a, !Ref AWS::NoValue, 1.10, true]]', "a:1.10:true"],
    ['!Select [1, !Split ["/", !GetAtt Orders.StreamArn]]', "shop-orders"],
    ["!FindInMap [Sizes, !Ref Stage, account]", "012345678901"],
    ["!FindInMap [Sizes, other, units, DefaultValue: 7]", "7"],
    ["!If [IsProd, !Ref Missing, lazy]", "lazy"],
    ["!If [Decided, first, second]", "first"],
    ["!Select [0, [x, !Ref Queue]]", "x"],
    ["{ Fn::ToJsonString: { a: [1, b] } }", '{"a":[1,"b"]}'],
  ])("%s", (value, expected) => expect(outputOf(value).stacks[0]!.outputs).toEqual({ Out: expected }));

  it.each([
    ["!Ref Open", "Open"],
    ["!Ref Stored", "/shop/name"],
    ["!ImportValue shared-name", "shared-name"],
    ['"{{resolve:ssm:/a/b}}"', "/a/b"],
  ])("%s is skipped until --parameter gives it", (value, name) => {
    expect(outputOf(value).skipped).toContainEqual(expect.stringContaining(`pass --parameter ${name}=VALUE`));
    expect(outputOf(value, { parameter: { [name]: "given" } }).stacks[0]!.outputs).toEqual({ Out: "given" });
  });

  it("refuses a parameter that is misspelled or not allowed", () => {
    expect(() => outputOf("x", { parameter: { stage: "prod" } })).toThrow(
      "--parameter stage: no template has",
    );
    expect(() => outputOf("x", { parameter: { Stage: "test" } })).toThrow(
      ":2: parameter Stage: it must be one of dev, prod",
    );
  });

  it("passes parameters to nested stacks, and their outputs back", () => {
    write("inner.json", {
      Parameters: { Name: { Type: "String" } },
      Resources: { Table: table({ TableName: { Ref: "Name" } }), Other: table() },
      Outputs: { Name: { Value: { Ref: "Other" } } },
    });
    const Data = {
      Type: "AWS::CloudFormation::Stack",
      Properties: { TemplateURL: "inner.json", Parameters: { Name: "given" } },
    };
    const { stacks } = read({
      Resources: { Data },
      Outputs: { Out: { Value: arnOf("Data", "Outputs.Name") } },
    }).application;
    expect(stacks[0]).toMatchObject({
      names: { "Data/Table": "given" },
      outputs: { Out: "shop-Data-Other" },
    });
  });

  it("compares objects by their members", () => {
    const { tables } = read({
      Conditions: {
        Never: {
          "Fn::Equals": [
            { a: 1, b: 1 },
            { a: 2, b: 1 },
          ],
        },
      },
      Resources: { Off: { ...table({}), Condition: "Never" } },
    });
    expect(tables).toEqual([]);
  });

  it("does not evaluate foreign resources, nor those whose condition is false", () => {
    const Off = { ...table({ Nonsense: 1 }), Condition: "Never" };
    const { tables, application } = read({
      Conditions: { Never: { "Fn::Equals": [1, 2] } },
      Resources: { Off, QUEUE },
    });
    expect([tables, application.skipped]).toEqual([[], ["AWS::SQS::Queue: QUEUE"]]);
  });
});

describe("files", () => {
  it.each([
    ["a byte order mark", `\uFEFF${YAML}`],
    ["Windows' line ends", YAML.replaceAll("\n", "\r\n")],
    ["old Macs' line ends", YAML.replaceAll("\n", "\r")],
    [
      "anchors",
      `Metadata: &base { BillingMode: PAY_PER_REQUEST, x: &name !Ref AWS::StackName }\n${YAML}`
        .replace(", x: &name !Ref AWS::StackName }", " }\nRules: &name !Sub ${AWS::StackName}-orders")
        .replace(/BillingMode: PAY_PER_REQUEST\n/, "<<: *base\n")
        .replace(/TableName: .*/, "TableName: *name"),
    ],
  ])("reads YAML with %s", (_, text) => {
    expect(read(text).tables[0]).toMatchObject({ name: "shop-orders", layout: read(YAML).tables[0]!.layout });
  });

  it.each<[string, string | Uint8Array, RegExp]>([
    ["UTF-16", Buffer.from(`\uFEFF${YAML}`, "utf16le"), /not valid UTF-8/],
    ["an extra comma", '{\n "Resources": {},\n}', /shop\.yaml, line 3, column 1: /],
    ["a key twice", '{"Resources": {"A": 1,\n"A": 2}}', /line 2.*Duplicate key 'A'/],
    ["a tab", YAML.replace("    Type", "\tType"), /line 3/],
    ["nothing", "", /is not a template/],
    ["no resources", "a: 1", /:1: the template: it needs the section Resources/],
    ["too many bytes", "#".repeat(4_000_001), /larger than 4.0 MB/],
    [
      "a bomb of aliases",
      `a0: &a0 [x]\n${Array.from({ length: 30 }, (_, i) => `a${i + 1}: &a${i + 1} [*a${i}, *a${i}]`).join("\n")}`,
      /alias count/,
    ],
    ["deep nesting", `{"Resources":${"[".repeat(100_000)}`, /shop\.yaml/],
  ])("names the cause for a file with %s", (_, content, message) => {
    expect(() => read(content)).toThrow(
      expect.objectContaining({ name: "CommandError", message: expect.stringMatching(message) }),
    );
  });
});

describe("mistakes", () => {
  it.each([
    ["KeyType: HASH", "KeyType: Hash", /shop\.yaml:8: Orders: KeyType: expected one of "HASH"\|"RANGE"/],
    ["BillingMode", "Billing", /:6: Orders: there is no property Billing here/],
    ["AWS::StackName", "Stage", /:5: Orders: the template has no resource or parameter Stage/],
    ["!Sub", "!Subst", /:5: Orders: there is no function Fn::Subst/],
    ["${AWS::StackName}", "${Orders}", /:5: Orders: Orders.Ref depends on itself/],
    ["${AWS::StackName}", "a b", /:5: Orders: TableName: it must be 3 to 255/],
    [
      "- AttributeName: id",
      "- AttributeName: other",
      /:4: Orders: Some index key attributes are not defined/,
    ],
    [
      "PAY_PER_REQUEST",
      "PROVISIONED",
      /:4: Orders: ReadCapacityUnits and WriteCapacityUnits must both be specified/,
    ],
    ["    Type: AWS::DynamoDB::Table\n", "", /:2: Orders: a resource needs a Type/],
    ["AWS::DynamoDB::Table", "AWS::DynamoDb::Table", /:3: Orders: .*AWS::DynamoDB::Table/],
  ])("%s as %s", (right, wrong, message) => expect(() => read(YAML.replace(right, wrong))).toThrow(message));

  const SAM = `${YAML}      StreamSpecification: { StreamViewType: KEYS_ONLY }
  Book:
    Type: AWS::Serverless::Function
    Properties:
      Events:
        Changes:
          Type: DynamoDB
          Properties: { Stream: !GetAtt Orders.StreamArn, StartingPosition: LATEST }
`;
  it.each([
    [
      "      StreamSpec",
      "    StreamSpec",
      ":12: Orders: StreamSpecification is not an attribute of a resource",
    ],
    ["\n  Book:", "\nBook:", ":13: the template: Book is not a section"],
    ["\n  Book:", "\nOutputs:\n  Book:", ":15: output Book: Type is not part of an output"],
    ["::Function", "::function", ":14: Book: there is no type AWS::Serverless::function"],
    ["Events:", "Event:", ":16: Book: a function's events belong under Events"],
    ["Type: DynamoDB\n", "Type: Dynamodb\n", ":17: Book: an event of a table needs the Type DynamoDB"],
    ["!GetAtt Orders.StreamArn", "!Ref Orders", ":19: Book: the source must be a table's StreamArn"],
    ["!GetAtt Orders.StreamArn", "!ImportValue orders", ":19: Book: the source is not known"],
  ])("what would hide a setting or a trigger: %j as %j", (right, wrong, message) => {
    expect(read(SAM).triggers).toHaveLength(1);
    expect(() => read(SAM.replace(right, wrong))).toThrow(message);
  });

  it("finds the line in JSON too", () => {
    const path = write("one.json", { Resources: { A: table(), B: table({ TableClass: "CHEAP" }) } });
    const line =
      readFileSync(path, "utf8")
        .split("\n")
        .findIndex((text) => text.includes("CHEAP")) + 1;
    expect(() => at(path)).toThrow(`one.json:${line}: B: TableClass`);
  });

  const filter = (Pattern: string) => ({ FilterCriteria: { Filters: [{ Pattern }] } });
  it.each<[string, object, string]>([
    [
      "a name that only AWS knows",
      { T: table({ TableName: { Ref: "QUEUE" } }), QUEUE },
      "TableName is not known, because Covey has no AWS::SQS::Queue",
    ],
    [
      "two tables of one name",
      { A: table({ TableName: "same" }), B: table({ TableName: "same" }) },
      "B: it has the same name as A",
    ],
    ["a trigger without a stream", { T: table(), M: trigger("T") }, "M: T has no StreamSpecification"],
    ["a pattern that is no JSON", { T: table(STREAM), M: trigger("T", filter("{")) }, "M: "],
    [
      "a pattern that cannot match",
      { T: table(STREAM), M: trigger("T", filter('{"eventName":["CREATE"]}')) },
      "eventName is one of",
    ],
    [
      "a malformed policy",
      { R: role([{ ...allow("dynamodb:GetItem"), Effect: "allow" }]) },
      "R: Effect must be Allow or Deny",
    ],
    [
      "a policy that is too large",
      {
        R: role([
          allow(
            "dynamodb:GetItem",
            Array.from({ length: 200 }, (_, i) => `${ARN}/table${i}`),
          ),
        ]),
      },
      "10240",
    ],
    [
      "a tag of Covey's",
      { T: table({ Tags: [{ Key: "covey:stack", Value: "x" }] }) },
      "Covey itself sets the tag",
    ],
  ])("refuses %s", (_, Resources, message) => expect(() => resources(Resources)).toThrow(message));

  it.each<[string, object]>([
    [
      "PermissionsBoundary",
      { R: role([], { PermissionsBoundary: "arn:aws:iam::111111111111:policy/limit" }) },
    ],
    [
      "arn:aws:iam::111111111111:policy/limit",
      { R: role([], { ManagedPolicyArns: ["arn:aws:iam::111111111111:policy/limit"] }) },
    ],
    ["TumblingWindowInSeconds", { T: table(STREAM), M: trigger("T", { TumblingWindowInSeconds: 30 }) }],
    [
      "arn:aws:iam::aws:policy/AWSDenyAll",
      { R: role([], { ManagedPolicyArns: ["arn:aws:iam::aws:policy/AWSDenyAll"] }) },
    ],
    [
      "arn:aws:iam::222222222222:user/intern",
      {
        T: table({
          ResourcePolicy: {
            PolicyDocument: policy({ ...DENY, Principal: { AWS: "arn:aws:iam::222222222222:user/intern" } }),
          },
        }),
      },
    ],
    [
      "P",
      {
        P: {
          Type: "AWS::IAM::Policy",
          Properties: { PolicyName: "p", PolicyDocument: policy(DENY), Roles: ["known"] },
        },
      },
    ],
    ["ImportSourceSpecification", { T: table({ ImportSourceSpecification: {} }) }],
  ])("leaves out %s only on request", (name, Resources) => {
    expect(() => resources(Resources)).toThrow(`pass --without ${name}`);
    expect(resources(Resources, { without: [name] }).application.skipped).toContainEqual(
      expect.stringContaining(`${name}, because of --without`),
    );
  });

  it("reports any damage to a real template as a mistake, or accepts it", () => {
    const templates = [
      "shop/cdk.out/Shop.template.json",
      "serverless/.serverless/cloudformation-template-update-stack.json",
      "sam/template.yaml",
    ].map((name) => readProject(join(FIXTURES, name), {}).stacks[0]!.file.content);
    const holders = (value: unknown): [Record<string, unknown>, string][] =>
      typeof value === "object" && value !== null
        ? Object.entries(value).flatMap(([key, one]) => [
            [value as Record<string, unknown>, key] as [Record<string, unknown>, string],
            ...holders(one),
          ])
        : [];
    const damage = fc.constantFrom<unknown>(
      undefined,
      null,
      "",
      7,
      true,
      [],
      [[]],
      [null],
      {},
      { Ref: [] },
      { Ref: "AWS::NoValue" },
      { "Fn::GetAZs": "" },
      "__proto__",
    );
    fc.assert(
      fc.property(fc.constantFrom(...templates), fc.nat(), damage, (template, index, value) => {
        const damaged = structuredClone(template);
        const all = holders(damaged);
        const [holder, key] = all[index % all.length]!;
        holder[key] = value;
        try {
          read(damaged);
        } catch (error) {
          expect(error).toBeInstanceOf(CommandError);
        }
      }),
      { numRuns: IS_LONG ? 5_000 : 150 },
    );
  });
});

describe("a policy never allows more than the template's", () => {
  const FAR = "arn:aws:dynamodb:us-west-2:222222222222:table/orders";
  const deny = (Resource: unknown) => ({ ...allow("dynamodb:DeleteItem", Resource), Effect: "Deny" });
  const statementsOf = (...statements: object[]) => {
    const document = resources({ R: role(statements), T: table(STREAM), QUEUE }).roles[0]!.inline.get("own");
    return document === undefined ? [] : (JSON.parse(document) as { Statement: object[] }).Statement;
  };

  it.each<[string, object, object[]]>([
    [
      "other services",
      allow(["sqs:SendMessage", "dynamodb:GetItem"], [arnOf("QUEUE"), arnOf("T")]),
      [allow(["dynamodb:GetItem"], [`${ARN}/shop-T`])],
    ],
    ["an Allow for another region", allow("dynamodb:GetItem", FAR), []],
    [
      "an Allow with an unknown condition",
      { ...allow("dynamodb:GetItem"), Condition: { StringEquals: { a: arnOf("QUEUE") } } },
      [],
    ],
    ["a Deny for another region", deny(FAR), [deny([`${ARN}/orders`])]],
    [
      "an exception for another region",
      { Effect: "Allow", Action: "dynamodb:*", NotResource: FAR },
      [{ Effect: "Allow", Action: "dynamodb:*", NotResource: [`${ARN}/orders`] }],
    ],
    [
      "a stream",
      allow("dynamodb:GetRecords", arnOf("T", "StreamArn")),
      [allow("dynamodb:GetRecords", [`${ARN}/shop-T/stream/*`])],
    ],
  ])("%s", (_, statement, expected) => expect(statementsOf(statement)).toEqual(expected));

  it("refuses a Deny that it cannot evaluate", () => {
    expect(() => statementsOf(deny({ "Fn::ImportValue": "orders" }))).toThrow(
      "may deny something is not known",
    );
  });

  it("trusts only principals that the cluster has", () => {
    const trustOf = (...AWS: string[]) =>
      JSON.parse(
        resources({ R: role([], { AssumeRolePolicyDocument: trusting({ AWS }) }) }).roles[0]!.trust,
      ) as object;
    const known = "arn:aws:iam::111111111111:user/known";
    expect(trustOf(known, "222222222222", "arn:aws:iam::111111111111:user/gone")).toEqual(
      trusting({ AWS: [known] }),
    );
    expect(trustOf("222222222222")).toEqual(
      policy({ Effect: "Deny", Principal: "*", Action: "sts:AssumeRole" }),
    );
  });
});

describe("projects", () => {
  it("takes a stage only by its name, and moves its ARNs to the cluster", () => {
    const app = join(FIXTURES, "cdk-stacks");
    expect(at(app).application.stacks.map(({ name }) => name)).toEqual(["Data", "Workers"]);
    const { application, tables, roles } = at(app, { stack: ["Prod"] });
    expect(application.stacks.map(({ name }) => name)).toEqual(["Prod-World"]);
    expect(tables[0]!.otherRegions).toHaveLength(1);
    const resources = [...roles[0]!.inline.values()].join().match(/arn:aws:dynamodb[^"]*/g)!;
    expect(resources.filter((arn) => !arn.startsWith(ARN))).toEqual([]);
    expect(() => at(app, { stack: ["Dta"] })).toThrow(
      "there is no stack Dta; the app has: Prod/World, Data, Workers",
    );
  });

  it("gives SAM's functions their globals, code, variables and roles", () => {
    const { functions } = read(`Transform: AWS::Serverless-2016-10-31
Globals: { Function: { Timeout: 9, Runtime: nodejs20.x, Environment: { Variables: { A: 1, B: global } } } }
${YAML}      StreamSpecification: { StreamViewType: KEYS_ONLY }
  Book:
    Type: AWS::Serverless::Function
    Properties:
      InlineCode: exports.handler = () => {}
      Handler: index.handler
      RolePath: /service/
      Environment: { Variables: { B: !Ref Orders } }
      Events: { Changes: { Type: DynamoDB, Properties: { Stream: !GetAtt Orders.StreamArn, StartingPosition: LATEST } } }
`).application;
    expect(functions).toMatchObject([
      {
        name: "shop-Book",
        role: "arn:aws:iam::111111111111:role/service/shop-BookRole",
        timeoutMs: 9_000,
        variables: { A: "1", B: "shop-orders" },
        code: { kind: "inline" },
      },
    ]);
  });

  it("turns SAM's connectors and conditional policies into the role's policies", () => {
    const { roles } = read(`Conditions: { Never: !Equals [a, b] }
${YAML}  Api:
    Type: AWS::Serverless::Function
    Connectors: { Data: { Properties: { Destination: { Type: AWS::DynamoDB::Table, Arn: !GetAtt Orders.Arn }, Permissions: [Read] } } }
    Properties:
      Policies:
        - !If [Never, DynamoDBCrudPolicy: { TableName: other }, DynamoDBReconfigurePolicy: { TableName: other }]
        - AmazonDynamoDBReadOnlyAccess
        - SQSPollerPolicy: { QueueName: jobs }
`);
    const actions = [...roles[0]!.inline.values()].join().match(/(?<="dynamodb:)\w+/g);
    expect(actions).toEqual([
      "UpdateTable",
      "GetItem",
      "Scan",
      "Query",
      "BatchGetItem",
      "ConditionCheckItem",
      "PartiQLSelect",
    ]);
    expect([...roles[0]!.attached]).toEqual(["arn:aws:iam::aws:policy/AmazonDynamoDBReadOnlyAccess"]);
  });

  it("takes an empty stack of the CDK, and does not check one that is not selected", () => {
    const artifact = (name: string, template: object) => [
      name,
      { type: "aws:cloudformation:stack", properties: { templateFile: write(`app/${name}.json`, template) } },
    ];
    const stacks = [
      artifact("Empty", {}),
      artifact("Broken", { Resources: { A: 1 } }),
      artifact("Data", { Resources: { T: table() } }),
    ];
    const manifest = write("app/manifest.json", { artifacts: Object.fromEntries(stacks) });
    expect(at(manifest, { stack: ["Empty", "Data"] }).tables).toMatchObject([{ name: "Data-T" }]);
  });

  it("lets workers assume only the roles of triggers' functions", () => {
    const { roles } = at(join(FIXTURES, "shop"), { worker: ["runner", "covey:covey-function-*"] });
    const workersOf = ({ trust }: { trust: string }) => trust.match(/user\/\w+|system:[^"]+/g);
    const both = ["user/runner", "system:serviceaccount:covey:covey-function-*"];
    expect(roles.map(workersOf)).toEqual([both, both, null]);
  });

  it("says which tool to run first", () => {
    expect(() => at(join(write("cdk/cdk.json", {}), ".."))).toThrow('run "cdk synth" first');
    expect(() => at(write("sls/serverless.yml", "service: a"))).toThrow('run "serverless package" first');
  });
});
