test: argocd-autosync-restore
given:
  target: { name: prod-a, region: ap-northeast-1 }
  params:
    { application: shop, revision: 286a068, object: Deployment/api, every: 1h,
      fix: '{"repository":"deploy","base":"main","revert":"286a068c1f0e4d5b9a7c3e2f1d0b8a6c4e2f0a1b","file":"","field":"","from":"","to":""}' }
  answers:
    autosync-paused/latest: { spec: { syncPolicy: { automated: { enabled: false } } } }
    first: { state: faulty }
    commit: { subject: Revert "Tune the api" }
    request: { url: "https://git.example.com/acme/deploy/pull/12" }
    people.notify: {}
    git: [{ state: faulty }, { state: corrected }]
    refresh: {}
    compared: { state: corrected, seen: true, revision: 5be3d10 }
    resume: { "on": true }
    ask: {}
    synced: { state: "on", inSync: true, summary: { en: The auto-sync of shop is on. } }

cases:
  - name: the alert names the Application
    alert: { name: ArgoCdAppAutoSyncDisabled, labels: { cluster: prod-a, name: shop, namespace: argocd } }
    expect: { starts: { target: prod-a, start: propose, params: { application: shop } } }

  - name: diagnose changes nothing
    mode: diagnose
    expect: { outcome: done, message: is paused, ran: [] }

  - name: the pull request is opened, and its merge ends the pause without another approval
    expect:
      outcome: done
      asked: []
      ran: [commit, request, rounds.0/round/remind, rounds.0/round/refresh, rounds.0/round/resume]
      inputs: { rounds.0/round/resume: { revision: 5be3d10, objects: [Deployment/api] } }

  - name: the owner is reminded again on the next day
    answers:
      rounds.0/round/git: { state: faulty }
    expect: { outcome: done, states: { rounds.1/round/remind: done } }

  - name: a sync that would change another object needs a new approval
    answers:
      resume: { "on": false, because: { en: No approval has covered a change of Deployment/web. } }
    responders:
      - { at: rounds.0/round/ask, by: hanako, approve: true }
    expect: { outcome: done, asked: [rounds.0/round/ask], states: { rounds.0/round/ask: done } }

  - name: after a denial the pause stays, until somebody ends it
    answers:
      resume: { "on": false }
      denied: { state: "on" }
      rounds.1/round/git: { state: "on" }
    responders:
      - { at: rounds.0/round/ask, by: hanako, approve: false, reason: the web release is not ready }
    expect: { outcome: no-action, states: { rounds.0/round/ask: denied } }

  - name: without the repository no object may change unasked
    params: { fix: "" }
    answers:
      git: { state: unknown }
      compared: { state: unknown, revision: 5be3d10 }
    expect: { outcome: done, inputs: { rounds.0/round/resume: { objects: [] } }, states: { propose: skipped } }

  - name: a pull request that cannot be opened does not keep the pause from ending
    answers:
      commit: { error: denied }
    expect: { outcome: done, states: { request: skipped, rounds.0/round/resume: done } }

  - name: an Application that is not paused is left alone
    answers:
      first: { state: "on" }
    expect: { outcome: no-action, ran: [] }

  - name: somebody resumes it while the approval is open
    params: { fix: "" }
    answers:
      resume: { "on": false }
      autosync-paused/latest:
        - { spec: { syncPolicy: { automated: { enabled: false } } } }
        - { spec: { syncPolicy: { automated: { enabled: false } } } }
        - { spec: { syncPolicy: { automated: {} } } }
    responders:
      - { at: rounds.0/round/ask, by: hanako, approve: true }
    expect: { outcome: no-action, message: is no longer paused }

  - name: an abort leaves the pull request open, since Git still needs the fix
    answers:
      git: { error: denied }
    responders:
      - { at: rounds.0/round/git, by: taro, choose: abort, reason: we resume it ourselves }
    expect: { outcome: aborted, ran: [commit, request, rounds.0/round/remind], undone: [] }

  - name: a pause that nobody ends in four weeks is handed over
    params: { every: 1d }
    answers:
      git: { state: faulty }
    expect: { outcome: handed-over, message: after four weeks, states: { rounds.6/round/remind: done } }
