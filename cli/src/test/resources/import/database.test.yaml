test: database
cases:
  - name: the variables of the document reach the calls, and its rollback is left out
    params: { accountProd: prod, namespace: shop }
    answers: { aws.call: {}, rolledOut: { done: true } }
    people:
      - { at: byHand, by: hanako, approve: true }
      - { at: byHand, by: jiro, answer: {} }
      - { at: rebootDbInstance, by: hanako, approve: true }
      - { at: restart, by: hanako, approve: true }
      - { at: section, by: jiro, answer: { needed: false } }
    expect:
      outcome: done
      inputs:
        rebootDbInstance: { region: ap-northeast-1, params: { dbInstanceIdentifier: orders, forceFailover: false } }
        restart: { namespace: shop, name: api }
