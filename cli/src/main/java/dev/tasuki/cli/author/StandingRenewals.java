package dev.tasuki.cli.author;

import dev.tasuki.catalogue.script.ScriptCode;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.journal.chain.JournalRow;
import dev.tasuki.journal.chain.JournalSearch;
import dev.tasuki.journal.chain.JournalStore;
import dev.tasuki.journal.store.Journals;
import dev.tasuki.protocol.standing.ConfiguredStanding;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.runner.RunnerCalls;
import dev.tasuki.runbook.script.WrittenScript;
import dev.tasuki.runs.standing.GrantRecord;
import dev.tasuki.runs.standing.StandingRecord;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import dev.tasuki.values.problem.Place;
import dev.tasuki.values.problem.Problem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the standing approvals that an upgrade outdates, because a script of their runbook now
 * stops at its first failed command. It reads the journal, so it needs no server.
 */
record StandingRenewals(TasukiConfiguration configuration, Secrets secrets, Instant now) {
  List<Problem> warnings(CheckedRunbook runbook) {
    String id = runbook.definition().id();
    ConfiguredStanding settings = new ConfiguredStanding(configuration);
    boolean concerned =
        configuration.policy().standing().stream().anyMatch(rule -> rule.runbooks().contains(id))
            && RunnerCalls.of(runbook.pin()).stream()
                .flatMap(call -> WrittenScript.of(call.action(), call.with()).stream())
                .anyMatch(ScriptCode::isStrict);
    if (!concerned || configuration.journal().isEmpty()) {
      return List.of();
    }
    List<Text> found;
    // The clients of the stores would complain that the command line keeps no log.
    System.setProperty("slf4j.internal.verbosity", "ERROR");
    try (JournalStore store = Journals.store(configuration.journal().get().location(), secrets)) {
      found =
          inForce(store, id).stream()
              .filter(it ->
                  !runbook
                      .on(settings.target(it.terms().target()))
                      .pin()
                      .digest()
                      .equals(it.terms().definition()))
              .map(it -> Text.of("script-step.renew.standing", it.id(), id))
              .toList();
    } catch (IOException | UncheckedIOException | RunbookException e) {
      found = List.of(Text.of("script-step.renew.unknown", id, CauseText.of(e)));
    }
    Place file = Place.ofFile(runbook.source().file());
    return found.stream()
        .map(it -> Problem.warning(RunbookError.APPROVAL_STALE, file, it))
        .toList();
  }

  private List<StandingRecord> inForce(JournalStore store, String runbook) throws IOException {
    Map<String, StandingRecord> requests = new HashMap<>();
    List<StandingRecord> granted = new ArrayList<>();
    JournalSearch search =
        new JournalSearch(Instant.EPOCH, Instant.MAX, List.of("standing"), "", "", "", "");
    // The entries of a use repeat the request and its grants.
    for (JournalRow row :
        search.in(store).filter(it -> it.run().isEmpty() && !it.person().isEmpty()).toList()) {
      Map<String, Object> details = row.details(store);
      if (!(details.get("signed") instanceof Map<?, ?> signed
          && signed.get("body") instanceof Map<?, ?> body)) {
        continue;
      }
      StandingRecord request = requests.get(String.valueOf(body.get("id")));
      if (row.runbook().equals(runbook) && body.containsKey("terms")) {
        requests.put(String.valueOf(body.get("id")), Json.convert(body, StandingRecord.class));
      } else if (request != null && Json.convert(body, GrantRecord.class).granted()) {
        granted.removeIf(request::renews);
        granted.add(request);
      } else {
        granted.remove(request);
      }
    }
    return granted.stream().filter(it -> it.terms().until().isAfter(now)).toList();
  }
}
