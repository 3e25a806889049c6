package dev.tasuki.activities.systems.pipeline;

import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.activities.outbound.SystemAnswer;
import dev.tasuki.activities.outbound.SystemClient;
import dev.tasuki.activities.outbound.SystemFailure;
import dev.tasuki.activities.outbound.Systems;
import dev.tasuki.activities.systems.github.GithubRepository;
import dev.tasuki.activity.Attempt;
import dev.tasuki.activity.ReadingHandler;
import dev.tasuki.catalogue.pipeline.ReadFailedStep.Input;
import dev.tasuki.catalogue.pipeline.ReadFailedStep.Output;
import dev.tasuki.configuration.systems.SystemKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Names the step at which a run of GitHub Actions has failed, and quotes its log. */
public record FailedStepHandler(Systems systems) implements ReadingHandler<Input, Output> {
  private static final int PAGE = 100;
  private static final int MOST_PAGES = 10;
  private static final int MOST_MEBIBYTES = 16;

  @Override
  public Output read(Input input, Attempt attempt) {
    String key = "projects." + input.project();
    SystemClient client =
        systems.client(
            systems.configured().having("", key, attempt.call().target(), SystemKind.GITHUB));
    GithubRepository repository = new GithubRepository(client, client.system().required(key));
    // Later ones often fail only because they need the first.
    return jobs(repository, input.id()).stream()
        .filter(FailedStepHandler::hasFailed)
        .min(Comparator.comparing(job -> job.instant("/completed_at")))
        .map(job -> quoted(repository, job))
        .orElse(new Output("", List.of(), ""));
  }

  private static List<SystemAnswer> jobs(GithubRepository repository, String run) {
    List<SystemAnswer> jobs = new ArrayList<>();
    for (int page = 0; page < MOST_PAGES && jobs.size() == page * PAGE; page++) {
      jobs.addAll(
          repository
              .request("GET", "/actions/runs/{}/jobs", run)
              .query("per_page", PAGE)
              .query("page", page + 1)
              .read()
              .list("/jobs"));
    }
    return jobs;
  }

  private static boolean hasFailed(SystemAnswer jobOrStep) {
    return Set.of("failure", "timed_out").contains(jobOrStep.line("/conclusion", 20));
  }

  private static Output quoted(GithubRepository repository, SystemAnswer job) {
    Optional<SystemAnswer> step =
        job.listOrEmpty("/steps").stream().filter(FailedStepHandler::hasFailed).findFirst();
    String name =
        job.line("/name", 120) + step.map(failed -> " / " + failed.line("/name", 120)).orElse("");
    SystemAnswer timed =
        step.filter(failed -> failed.has("/started_at") && failed.has("/completed_at")).orElse(job);
    try {
      String log =
          repository
              .request("GET", "/actions/jobs/{}/logs", job.id("/id"))
              .readLinkedText(MOST_MEBIBYTES);
      return new Output(
          name,
          GithubJobLog.quote(log, timed.instant("/started_at"), timed.instant("/completed_at")),
          "");
    } catch (SystemFailure e) {
      // A log expires, and a lost runner leaves none.
      return new Output(name, List.of(), OutsideText.line(e.how().message(), 500));
    }
  }
}
