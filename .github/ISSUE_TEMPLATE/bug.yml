name: Bug
description: Covey does something other than what its documentation says.
labels: [bug]
body:
  - type: markdown
    attributes:
      value: |
        **Do not report a vulnerability here.** [SECURITY.md](../blob/main/SECURITY.md#report-a-vulnerability) says how to do it privately.
        Remove cluster secrets, access keys and private data from what you paste.

        If data seems lost or wrong, keep the data directories and logs of all nodes.
  - type: textarea
    id: problem
    attributes:
      label: What happened, and what did you expect?
    validations: { required: true }
  - type: textarea
    id: steps
    attributes:
      label: Steps to reproduce it
      description: The best report is a short script against `covey dev`. For a failing test, give the command that replays its seed.
    validations: { required: true }
  - type: input
    id: version
    attributes:
      label: Version
      description: The output of `covey --version`, or the commit.
    validations: { required: true }
  - type: input
    id: setup
    attributes:
      label: How does Covey run?
      placeholder: Helm chart on Kubernetes 1.34, 3 pods; AWS SDK for Java 2.31
    validations: { required: true }
  - type: textarea
    id: state
    attributes:
      label: Output of covey doctor and covey status, and the nodes' logs
      render: text
