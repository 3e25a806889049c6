test: sessions-delete
cases:
  - name: the counted rows are approved and deleted
    answers:
      deletePreview: { destroyed: 2, losses: [session 7, session 9] }
    responders: [{ at: delete, by: hanako, approve: true }]
    expect: { outcome: done, ran: [delete] }
  - name: without old rows nobody is asked
    answers:
      deletePreview: { nothing: true }
    expect: { outcome: done, ran: [] }
