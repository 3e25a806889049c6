package dev.tasuki.sandbox.scenario;

import dev.tasuki.sandbox.git.FakeGitServer;
import dev.tasuki.sandbox.git.HostedProject;
import dev.tasuki.sandbox.git.HostedPullRequest;
import java.io.Closeable;

/** The one repository of the scenarios, on a fake GitHub. */
final class ScenarioRepository implements Closeable {
  private static final String PROJECT = "acme/deploy";

  private final FakeGitServer server = new FakeGitServer(FakeGitServer.Product.GITHUB);

  static {
    // The command line has no logger, of which JGit's first use would warn.
    System.setProperty("slf4j.internal.verbosity", "ERROR");
  }

  FakeGitServer server() {
    return server;
  }

  /** Returns the new commit of the branch main. The very first one needs no pull request. */
  String push(FailureScenario.Pushed commit) {
    HostedProject project = server.project(PROJECT);
    if (project.commits().branches().isEmpty()) {
      return project.commit(HostedProject.MAIN, commit.author(), commit.subject(), commit.files());
    }
    String branch = commit.author() + "/change-" + (project.requests().size() + 1);
    var _ = project.commit(branch, commit.author(), commit.subject(), commit.files());
    HostedPullRequest request =
        project.open(branch, HostedProject.MAIN, commit.author(), commit.subject(), "");
    return project.merge(request.number(), commit.author(), HostedProject.Method.SQUASH);
  }

  /** A person merges every open pull request. */
  void mergeAll(String person) {
    HostedProject project = server.project(PROJECT);
    for (HostedPullRequest request : project.requests()) {
      if (request.state() == HostedPullRequest.State.OPEN) {
        var _ = project.merge(request.number(), person, HostedProject.Method.MERGE);
      }
    }
  }

  @Override
  public void close() {
    server.close();
  }
}
