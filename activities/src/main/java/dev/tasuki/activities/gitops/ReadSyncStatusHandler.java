package dev.tasuki.activities.gitops;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.git.GitRepositories;
import dev.tasuki.activities.git.RemoteRepository;
import dev.tasuki.activities.git.RepositoryCopy;
import dev.tasuki.activities.git.ShortHash;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.control.Controller;
import dev.tasuki.activities.kubernetes.control.ControllerSearch;
import dev.tasuki.activities.kubernetes.control.GitSource;
import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.activity.Attempt;
import dev.tasuki.activity.ReadingHandler;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.catalogue.gitops.ReadSyncStatus;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.util.Optional;
import java.util.stream.Stream;
import org.eclipse.jgit.revwalk.RevCommit;

/** Compares what a controller has fetched and applied with a commit. */
public record ReadSyncStatusHandler(KubernetesClients clients, GitRepositories repositories)
    implements ReadingHandler<ReadSyncStatus.Input, ReadSyncStatus.Output> {
  @Override
  public ReadSyncStatus.Output read(ReadSyncStatus.Input input, Attempt attempt) {
    RemoteRepository repository = repositories.named(input.repository(), attempt.call().target());
    GitSource source =
        new ControllerSearch(clients, attempt.call())
            .sourcesOf(input.kind(), input.namespace(), input.name()).stream()
                .filter(
                    one ->
                        repository.declared().hasAddress(one.url())
                            && (one.branch().isEmpty() || one.branch().equals(input.base())))
                .findFirst()
                .orElseThrow(
                    () ->
                        new RunbookException(
                            RunbookError.TARGET_NOT_FOUND,
                            Text.of("gitops.no-source", input.kind(), input.name())));
    return repository.work(
        copy -> {
          var _ = copy.head(input.base());
          boolean seen = contains(copy, source.seen(), input.commit());
          boolean deployed = contains(copy, deployed(source), input.commit());
          String hash = ShortHash.of(input.commit());
          String controller = source.deployer().shown();
          Text summary =
              deployed
                  ? Text.of("gitops.deployed", controller, hash)
                  : seen
                      ? Text.of("gitops.not-deployed", controller, hash, says(source.deployer()))
                      : Text.of("gitops.not-seen", controller, hash, says(source.deployer()));
          return new ReadSyncStatus.Output(seen, deployed, summary);
        });
  }

  /** The commit that the controller has fully deployed; empty if there is none. */
  private static String deployed(GitSource source) {
    JsonNode status = source.deployer().object().path("status");
    if (source.deployer().tool() == Controller.Tool.ARGOCD) {
      // Argo CD does not sync a commit that the cluster matches already.
      return status.at("/sync/status").asText().equals("Synced")
          ? source.seen()
          : source.syncs().isEmpty() ? "" : source.syncs().getLast().commit();
    }
    boolean ready =
        status
            .path("conditions")
            .valueStream()
            .anyMatch(
                one ->
                    one.path("type").asText().equals("Ready")
                        && one.path("status").asText().equals("True"));
    if (!ready) {
      return "";
    }
    // The version of a chart need not name a commit; then its source has to do.
    return source.applied().isEmpty() ? source.seen() : source.applied();
  }

  private static boolean contains(RepositoryCopy copy, String later, String earlier)
      throws IOException {
    Optional<RevCommit> one = copy.commit(later);
    Optional<RevCommit> other = copy.commit(earlier);
    return one.isPresent() && other.isPresent() && copy.contains(one.get(), other.get());
  }

  private static Text says(Controller deployer) {
    if (!deployer.syncsByItself()) {
      return Text.of("gitops.not-automated");
    }
    JsonNode status = deployer.object().path("status");
    Stream<JsonNode> messages =
        Stream.concat(
            status.path("conditions").valueStream(),
            Stream.of(status.path("operationState"))
                .filter(state -> !state.path("phase").asText().equals("Succeeded")));
    return messages
        .map(one -> one.path("message").asText())
        .filter(message -> !message.isEmpty())
        .findFirst()
        .map(message -> Text.of("gitops.says", OutsideText.line(Masks.over(message), 200)))
        .orElse(Text.EMPTY);
  }
}
