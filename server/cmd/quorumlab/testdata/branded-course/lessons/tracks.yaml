- id: onboarding
  title: Onboarding & <more>
  summary: Our network, and a first failure.
  steps:
    - lesson: our-network
    - exercise: kill-the-leader
    - lesson: quorum-table
