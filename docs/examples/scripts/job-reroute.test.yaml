test: job-reroute
given:
  params: { job: thumbnails, queue: slow }
  answers:
    commit: { subject: Reroute thumbnails }
    request: { url: "https://git.example.com/acme/deploy/pull/1" }
    first: { value: [[thumbnails, slow]] }
  responders: [{ at: commit, by: hanako, approve: true }]
cases:
  - name: the route is merged
    more-responders: [{ at: merge, by: hanako, approve: true }]
    expect: { outcome: done, ran: [commit, request, merge] }
  - name: a denial removes the pull request and its branch
    more-responders: [{ at: merge, by: hanako, approve: false, reason: the queue has recovered }]
    expect: { outcome: denied, undone: [request, commit] }
