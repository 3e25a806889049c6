looks:
  shifts: { by: ListZonalShifts, with: { resourceIdentifier: "${params.resourceIdentifier}" } }
changes:
  StartZonalShift:
    risk: dangerous
    repeat: probe
    look: shifts
    probe:
      happened: "result.items.exists_one(s, s.awayFrom == params.awayFrom && s.comment == params.comment && s.startTime >= since)"
      # Only active shifts are listed, and it may have expired, so an empty list is no proof.
      answer: { zonalShiftId: "${result.items.filter(s, s.awayFrom == params.awayFrom && s.comment == params.comment && s.startTime >= since)[0].zonalShiftId}", awayFrom: "${params.awayFrom}", resourceIdentifier: "${params.resourceIdentifier}", status: ACTIVE }
  CancelZonalShift: { risk: dangerous, repeat: safe }
