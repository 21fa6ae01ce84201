# A blank issue is how SECURITY.md tells people to ask for a private contact.
blank_issues_enabled: true
