name: Difference from DynamoDB
description: A request gets another response from Covey than from DynamoDB.
labels: [compatibility]
body:
  - type: markdown
    attributes:
      value: |
        [docs/compatibility.md](../blob/main/docs/compatibility.md) lists the known differences. If one of them blocks you, please say so too.
  - type: textarea
    id: request
    attributes:
      label: The request
      description: Include the table and items that it needs. Commands of the AWS CLI are easiest to repeat.
      render: shell
    validations: { required: true }
  - type: textarea
    id: dynamodb
    attributes:
      label: DynamoDB's response
      render: text
    validations: { required: true }
  - type: dropdown
    id: source
    attributes:
      label: Where is that response from?
      description: Emulators differ from DynamoDB too.
      options: [DynamoDB at AWS, AWS's documentation, DynamoDB Local, another emulator]
    validations: { required: true }
  - type: textarea
    id: covey
    attributes:
      label: Covey's response
      render: text
    validations: { required: true }
  - type: input
    id: versions
    attributes:
      label: Versions of Covey and of the SDK or tool
    validations: { required: true }
