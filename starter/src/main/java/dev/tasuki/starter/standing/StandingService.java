package dev.tasuki.starter.standing;

import dev.tasuki.protocol.api.GrantRequest;
import dev.tasuki.protocol.api.StandingRequest;
import dev.tasuki.protocol.api.StandingView;
import dev.tasuki.runs.signed.Person;
import java.util.List;

/** What front ends ask about standing approvals. A refusal is a {@code RunbookException}. */
public interface StandingService {
  /** Those that the person may view, beginning with those that wait for a grant. */
  List<StandingView> list(Person person);

  StandingView show(Person person, String id);

  StandingView request(Person person, StandingRequest request);

  StandingView grant(Person person, String id, GrantRequest request);

  /** Also declines or withdraws a request. */
  StandingView revoke(Person person, String id, String reason);
}
