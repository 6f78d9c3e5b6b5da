- id: onboarding
  title: Onboarding & <more>
  summary: Our network, and a first failure.
  steps:
    - lesson: our-network
    - exercise: put-and-get
    - lesson: quorum-table
