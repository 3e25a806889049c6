package dev.tasuki.diagnosis.rule.container;

import static dev.tasuki.diagnosis.change.TemplateFields.ANY;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.errors.AtFault;
import dev.tasuki.diagnosis.errors.KnownError;
import dev.tasuki.diagnosis.path.Call;
import dev.tasuki.diagnosis.path.ErrorLine;
import dev.tasuki.diagnosis.path.Services;
import dev.tasuki.diagnosis.rule.Failure;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.PodRule;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;

/**
 * The container ends because a server accepts no more connections. All clients of one server are
 * one cause.
 */
public final class ConnectionsUsedUp implements PodRule {
  @Override
  public Optional<Suspect> check(Failure failure) {
    if (failure.container().end().isEmpty()
        || failure.workload().isJob()
        || failure.release(ANY).isPresent()) {
      return Optional.empty();
    }
    Optional<ErrorLine> refused =
        failure.errors().stream().filter(error -> error.isFaultOf(AtFault.CONNECTIONS)).findFirst();
    if (refused.isEmpty()) {
      return Optional.empty();
    }
    KnownError row = refused.get().known().orElseThrow();
    Optional<ApiObject> server = server(failure, row.ports());
    Suspect suspect =
        server.isPresent()
            ? new Suspect(
                CauseKind.CONNECTION_LIMIT,
                server.get(),
                Text.of("diagnosis.connections", server.get()))
            : new Suspect(
                CauseKind.CONNECTION_LIMIT,
                failure.workload().resource(),
                Text.of("diagnosis.connections-unknown", failure.workload()));
    return Optional.of(
        failure
            .suspect(suspect)
            .known(row)
            .because(Phrases.logs(failure.workload(), refused.get()))
            .advise(Text.of("diagnosis.connections-advice")));
  }

  /**
   * The Service with such a port that the workload calls, or else the only one in its namespace.
   */
  private static Optional<ApiObject> server(Failure failure, List<Integer> ports) {
    for (Call call : failure.situation().calls(failure.workload())) {
      if (ports.contains(call.address().port())
          || call.service().filter(service -> Services.offers(service, ports)).isPresent()) {
        return call.service();
      }
    }
    return failure.situation().services().onlyServer(failure.workload().namespace(), ports);
  }
}
