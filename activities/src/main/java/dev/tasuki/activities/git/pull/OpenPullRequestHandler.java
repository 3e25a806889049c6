package dev.tasuki.activities.git.pull;

import dev.tasuki.activities.git.GitRepositories;
import dev.tasuki.activities.git.RemoteRepository;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.handler.PreparingHandler;
import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.catalogue.git.GitContracts;
import dev.tasuki.catalogue.git.OpenPullRequest;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Opens the one pull request of a branch. */
public record OpenPullRequestHandler(GitRepositories repositories)
    implements PreparingHandler<OpenPullRequest.Input, OpenPullRequest.Output> {
  @Override
  public Prepared<OpenPullRequest.Output> prepare(OpenPullRequest.Input input, Attempt attempt) {
    RemoteRepository repository = repositories.named(input.repository(), attempt.call().target());
    Forge forge = Forge.of(repository);
    Map<String, Object> facts = Map.of(GitContracts.REPOSITORY, repository.identity());
    List<Text> effects =
        List.of(
            Text.of("git.opens", input.branch(), input.base(), repository.declared().project()));
    Optional<PullRequest> present = forge.find(input.base(), input.branch());
    if (present.isPresent()) {
      // Whether a lost attempt has sent it may be lost with the attempt.
      boolean ours = attempt.call().attempt() > 1;
      return Prepared.nothing(facts, effects, output(present.get(), ours), ours);
    }
    return Prepared.change(
        facts,
        effects,
        () ->
            output(
                forge.open(
                    input.base(),
                    input.branch(),
                    OutsideText.line(Masks.over(input.title()), 250),
                    quoted(input.body()),
                    attempt),
                true));
  }

  /** As a block of code, in which nobody is mentioned and no quick action of GitLab runs. */
  private static String quoted(String body) {
    return OutsideText.lines(Masks.over(body), 4_000)
        .lines()
        .map(line -> "    " + line)
        .collect(Collectors.joining("\n", "Opened by Tasuki.\n\n", ""));
  }

  private static OpenPullRequest.Output output(PullRequest request, boolean changed) {
    return new OpenPullRequest.Output(changed, request.number(), request.url());
  }
}
