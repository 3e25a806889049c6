test: stream-retries-restore
given:
  params: { name: "orders:live", mapping: a1b2c3d4-5678-90ab-cdef-111122223333 }
  answers:
    before: { eventSourceMappings: [{ uuid: a1b2c3d4-5678-90ab-cdef-111122223333, maximumRetryAttempts: 3, eventSourceArn: stream/orders }] }
    stream-skips-needlessly/mappings: { eventSourceMappings: [{ uuid: a1b2c3d4-5678-90ab-cdef-111122223333, maximumRetryAttempts: 3, bisectBatchOnFunctionError: true }] }
    stream-skips-needlessly/errors: { found: true, sum: 0 }
    applied: { eventSourceMappings: [{ uuid: a1b2c3d4-5678-90ab-cdef-111122223333, state: Enabled, maximumRetryAttempts: -1 }] }
  responders: [{ at: restore, by: hanako, approve: true }]
cases:
  - name: diagnose names the stream
    mode: diagnose
    responders: []
    expect: { outcome: done, ran: [], message: skips records of stream/orders }
  - name: the earlier settings are restored
    expect:
      outcome: done
      ran: [update]
      inputs: { update: { params: { uuid: a1b2c3d4-5678-90ab-cdef-111122223333, maximumRetryAttempts: -1, bisectBatchOnFunctionError: false } } }
  - name: batches that were split before are still split
    params: { bisected: true }
    answers: { applied: { eventSourceMappings: [{ uuid: a1b2c3d4-5678-90ab-cdef-111122223333, state: Enabled, maximumRetryAttempts: -1, bisectBatchOnFunctionError: true }] } }
    expect: { outcome: done, inputs: { update: { params: { bisectBatchOnFunctionError: true } } } }
  - name: settings that are not applied hold the run, and an undo lets the stream skip again
    answers: { applied: { eventSourceMappings: [{ uuid: a1b2c3d4-5678-90ab-cdef-111122223333, state: Updating, maximumRetryAttempts: -1 }] } }
    more-responders: [{ at: applied, by: taro, choose: undo, reason: it hangs }]
    expect: { outcome: failed, undone: [update], inputs: { update/undo/skip: { params: { maximumRetryAttempts: 3 } } } }
  - name: a mapping with other retries is left alone
    answers: { before: { eventSourceMappings: [{ uuid: a1b2c3d4-5678-90ab-cdef-111122223333, maximumRetryAttempts: 10 }] } }
    responders: []
    expect: { outcome: no-action, ran: [], message: another number of retries }
  - name: a mapping that is changed during the approval is left alone
    answers:
      stream-skips-needlessly/mappings:
        - { eventSourceMappings: [{ uuid: a1b2c3d4-5678-90ab-cdef-111122223333, maximumRetryAttempts: 3, bisectBatchOnFunctionError: true }] }
        - { eventSourceMappings: [{ uuid: a1b2c3d4-5678-90ab-cdef-111122223333, maximumRetryAttempts: 3 }] }
    expect: { outcome: no-action, ran: [], message: Somebody has changed }
  - name: a function that fails during the approval keeps skipping
    answers: { stream-skips-needlessly/errors: [{ found: true, sum: 0 }, { found: true, sum: 4 }] }
    expect: { outcome: no-action, ran: [], message: has failed }
  - name: no data is no recovery
    answers: { stream-skips-needlessly/errors: {} }
    responders: []
    expect: { outcome: no-action, ran: [], asked: [] }
  - name: an approval request that has expired can be repeated
    responders: [{ at: restore, silent: true }, { at: restore, by: taro, choose: retry, after: 9h }, { at: restore, by: hanako, approve: true }]
    expect: { outcome: done, ran: [update] }
