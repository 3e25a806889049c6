package dev.tasuki.diagnosis.rule.container;

import static dev.tasuki.diagnosis.change.TemplateFields.ANY;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.errors.AtFault;
import dev.tasuki.diagnosis.errors.KnownError;
import dev.tasuki.diagnosis.path.Call;
import dev.tasuki.diagnosis.path.ErrorLine;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.Failure;
import dev.tasuki.diagnosis.rule.PodRule;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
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
    Situation situation = failure.situation();
    Workload client = failure.workload();
    Optional<ApiObject> server =
        situation
            .services()
            .callTo(row.ports(), client, situation.calls(client))
            .flatMap(Call::service);
    Text summary =
        server
            .map(service -> Text.of("diagnosis.connections", service))
            .orElse(Text.of("diagnosis.connections-unknown", client));
    return Optional.of(
        failure
            .suspect(
                new Suspect(CauseKind.CONNECTION_LIMIT, server.orElse(client.resource()), summary))
            .known(row)
            .because(client, refused.get())
            .advise(Text.of("diagnosis.connections-advice")));
  }
}
