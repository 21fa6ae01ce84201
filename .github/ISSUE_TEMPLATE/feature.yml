name: Feature
description: Covey lacks something that you need.
labels: [enhancement]
body:
  - type: textarea
    id: goal
    attributes:
      label: What are you trying to do?
      description: Describe the problem first. Sizes and request rates help.
    validations: { required: true }
  - type: textarea
    id: today
    attributes:
      label: What do you do today?
  - type: textarea
    id: proposal
    attributes:
      label: How should it work?
      description: If DynamoDB has this feature, link to its documentation.
