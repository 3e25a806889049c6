package dev.tasuki.activities.tests.git;

import dev.tasuki.sandbox.git.BranchRule;
import dev.tasuki.sandbox.git.FakeGitServer;
import dev.tasuki.sandbox.git.HostedProject;
import dev.tasuki.sandbox.git.HostedPullRequest;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** A repository on the fake GitHub or the fake GitLab. */
record RepositoryOnFake(String kind, FakeGitServer server, String project)
    implements RepositoryUnderTest {
  @Override
  public String site() {
    return server.site();
  }

  @Override
  public String token() {
    return server.token();
  }

  @Override
  public String commit(String branch, String subject, Map<String, String> files) {
    return hosted().commit(branch, "saburo", subject, files);
  }

  @Override
  public List<String> branches() {
    return hosted().commits().branches();
  }

  @Override
  public String tip(String branch) {
    return hosted().commits().tip(branch).orElseThrow();
  }

  @Override
  public String file(String branch, String path) {
    return hosted().commits().files(tip(branch)).getOrDefault(path, "");
  }

  @Override
  public String message(String branch) {
    return hosted().commits().history(tip(branch)).getFirst().message();
  }

  @Override
  public int length(String branch) {
    return hosted().commits().history(tip(branch)).size();
  }

  @Override
  public List<String> pullRequests() {
    return hosted().requests().stream()
        .map(request -> request.state().name().toLowerCase(Locale.ROOT))
        .toList();
  }

  @Override
  public void requireReview() {
    hosted().protect(1, false);
  }

  @Override
  public void requireCheck() {
    hosted().protect(0, true);
  }

  @Override
  public void restrictMerging() {
    hosted().restrictMerging();
  }

  @Override
  public void requireUpToDate() {
    hosted().protect(1, true);
    hosted().require(BranchRule.UP_TO_DATE);
  }

  @Override
  public void updateBranch(int number, boolean rebase) {
    hosted().updateBranch(number, "hanako", rebase);
  }

  @Override
  public void allowOnlySquash() {
    hosted().allowOnly(HostedProject.Method.SQUASH);
  }

  @Override
  public void allowOnlyRebase() {
    hosted().allowOnly(HostedProject.Method.REBASE);
  }

  @Override
  public void deleteMergedBranches() {
    hosted().deleteMergedBranches();
  }

  @Override
  public int open(String branch, String title) {
    return hosted().open(branch, "main", "saburo", title, "").number();
  }

  @Override
  public void approve(int number) {
    hosted().approve(number, "hanako");
  }

  @Override
  public void passCheck(int number) {
    hosted().report(number, HostedPullRequest.Check.PASSED);
  }

  @Override
  public void markAsDraft(int number) {
    hosted().markAsDraft(number);
  }

  @Override
  public void retarget(int number, String base) {
    hosted().retarget(number, base);
  }

  @Override
  public void merge(int number) {
    var _ = hosted().merge(number, "hanako", HostedProject.Method.MERGE);
  }

  @Override
  public void close(int number) {
    hosted().close(number);
  }

  HostedProject hosted() {
    return server.project(project);
  }
}
