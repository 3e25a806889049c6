package dev.tasuki.activities.systems.pipeline;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.activities.outbound.SystemAnswer;
import dev.tasuki.activities.outbound.SystemClient;
import dev.tasuki.activities.outbound.SystemFailure;
import dev.tasuki.activities.outbound.Systems;
import dev.tasuki.activities.systems.github.GithubRepository;
import dev.tasuki.catalogue.pipeline.ReadFailedStep.Input;
import dev.tasuki.catalogue.pipeline.ReadFailedStep.Output;
import dev.tasuki.configuration.systems.SystemKind;
import dev.tasuki.values.error.RunbookError;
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

  /** A job that times out ends before those that are cancelled because of it. */
  private static final int MOST_CANCELLED = 10;

  @Override
  public Output read(Input input, Attempt attempt) {
    String key = "projects." + input.project();
    SystemClient client =
        systems.client(
            systems.configured().having("", key, attempt.call().target(), SystemKind.GITHUB));
    GithubRepository repository = new GithubRepository(client, client.system().required(key));
    // Later ones often fail only because they need the first.
    List<SystemAnswer> ended =
        jobs(repository, input.id()).stream()
            .filter(job -> hasFailed(job) || (wasCancelled(job) && job.has("/completed_at")))
            .sorted(Comparator.comparing(job -> job.instant("/completed_at")))
            .toList();
    String unread = "";
    try {
      for (SystemAnswer job :
          ended.stream()
              .takeWhile(FailedStepHandler::wasCancelled)
              .limit(MOST_CANCELLED)
              .toList()) {
        if (hasTimedOut(repository, job)) {
          return quoted(repository, job);
        }
      }
    } catch (SystemFailure e) {
      if (!e.is(RunbookError.TARGET_DENIED) && !e.is(RunbookError.TARGET_NOT_FOUND)) {
        throw e;
      }
      unread = OutsideText.line(e.how().message(), 500);
    }
    return ended.stream()
        .filter(FailedStepHandler::hasFailed)
        .findFirst()
        .map(job -> quoted(repository, job))
        .orElse(new Output("", List.of(), unread, false));
  }

  /** GitHub cancels a job that exceeds its time limit, and says so only in an annotation. */
  private static boolean hasTimedOut(GithubRepository repository, SystemAnswer job) {
    String url = job.line("/check_run_url", 2_000);
    String check = url.isEmpty() ? job.id("/id") : url.substring(url.lastIndexOf('/') + 1);
    return repository
        .request("GET", "/check-runs/{}/annotations", check)
        .query("per_page", PAGE)
        .read()
        .list("")
        .stream()
        .anyMatch(
            note -> note.line("/message", 500).contains("exceeded the maximum execution time"));
  }

  private static boolean wasCancelled(SystemAnswer jobOrStep) {
    return jobOrStep.line("/conclusion", 20).equals("cancelled");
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
    boolean timedOut = !job.line("/conclusion", 20).equals("failure");
    Optional<SystemAnswer> step =
        job.listOrEmpty("/steps").stream()
            .filter(one -> hasFailed(one) || (timedOut && wasCancelled(one)))
            .findFirst();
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
          "",
          timedOut);
    } catch (SystemFailure e) {
      // A log expires, and a lost runner leaves none.
      return new Output(name, List.of(), OutsideText.line(e.how().message(), 500), timedOut);
    }
  }
}
