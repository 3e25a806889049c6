package dev.tasuki.activities.tests.git;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.activities.dispatch.HandlerList;
import dev.tasuki.activities.git.CommitFixHandler;
import dev.tasuki.activities.git.DeleteBranchHandler;
import dev.tasuki.activities.git.GitRepositories;
import dev.tasuki.activities.git.ReadGitFileHandler;
import dev.tasuki.activities.git.pull.ClosePullRequestHandler;
import dev.tasuki.activities.git.pull.MergePullRequestHandler;
import dev.tasuki.activities.git.pull.OpenPullRequestHandler;
import dev.tasuki.activities.git.pull.ReadPullRequestHandler;
import dev.tasuki.activities.gitops.updaters.Updaters;
import dev.tasuki.activities.outbound.Systems;
import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.git.ClosePullRequest;
import dev.tasuki.catalogue.git.CommitFix;
import dev.tasuki.catalogue.git.DeleteBranch;
import dev.tasuki.catalogue.git.FileEdit;
import dev.tasuki.catalogue.git.GitContracts;
import dev.tasuki.catalogue.git.MergePullRequest;
import dev.tasuki.catalogue.git.OpenPullRequest;
import dev.tasuki.catalogue.git.ReadGitFile;
import dev.tasuki.catalogue.git.ReadPullRequest;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.Loaded;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.processes.Await;
import dev.tasuki.sandbox.git.FakeGitServer;
import dev.tasuki.sandbox.git.FakeGithubApp;
import dev.tasuki.sandbox.git.HostedProject;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A repository in which a bad commit is followed by a harmless one, and a worker's handlers on it.
 */
final class GitFixture implements AutoCloseable {
  static final Duration PATIENCE = Duration.ofSeconds(30);
  static final String BRANCH = "tasuki/fix-1";
  static final String API = "apps/shop/api.yaml";
  static final String UNDECLARED = "apps/shop-admin/api.yaml";
  static final String GOOD =
      """
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: api
      spec:
        replicas: 2   # Two are enough at night.
        template:
          spec:
            containers:
              - name: api
                image: registry.example/api:1.7
      """;
  static final String BAD = GOOD.replace(":1.7", ":1.8");
  static final String LATER = BAD.replace("replicas: 2", "replicas: 3");
  static final String FIXED = LATER.replace(":1.8", ":1.7");

  final RepositoryUnderTest team;
  final CuttingProxy line;
  final String bad;

  /** The branch that is deployed. */
  String base = "main";

  private String login = "token: \"env:TOKEN\"";
  private String token;
  private String project;
  private String moreSystems = "";
  private HandlerList handlers;
  private GitRepositories repositories;
  private Instant now = Instant.now();

  GitFixture(RepositoryUnderTest team) {
    this.team = team;
    line = new CuttingProxy(team.site());
    token = team.token();
    project = team.project();
    team.commit("main", "Deploy the shop", Map.of(API, GOOD, UNDECLARED, GOOD));
    bad = team.commit("main", "Release 1.8", Map.of(API, BAD, UNDECLARED, BAD));
    team.commit("main", "Add a replica", Map.of(API, LATER));
    handlers = newHandlers();
  }

  HandlerList handlers() {
    return handlers;
  }

  GitRepositories repositories() {
    return repositories;
  }

  /** A new worker has no copy of the repository, and its commits are of a later time. */
  void restartWorker() {
    now = now.plusSeconds(60);
    handlers = newHandlers();
  }

  void useToken(String other) {
    token = other;
    restartWorker();
  }

  /** From now on the worker logs in as a GitHub App with this key. */
  void useApp(String privateKey) {
    login = "app-id: %s, private-key: \"env:TOKEN\"".formatted(FakeGithubApp.ID);
    useToken(privateKey);
  }

  /** The project on a fake server. */
  HostedProject hosted() {
    return ((RepositoryOnFake) team).hosted();
  }

  /** From now on runbooks come from the base branch, under another name and spelling. */
  void followBase() {
    moreSystems =
        """
          alias: { kind: gitea, url: "https://git.example.com", repositories: { team: { project: %s.git } } }
        runbooks: { repository: team, branch: %s }
        evidence: { folder: store }
        """
            .formatted(project.toUpperCase(Locale.ROOT), base);
    restartWorker();
  }

  void useProject(String other) {
    project = other;
    restartWorker();
  }

  GitStep<CommitFix.Input, CommitFix.Output> revert() {
    return revert(bad, "run-1");
  }

  GitStep<CommitFix.Input, CommitFix.Output> revert(String commit, String run) {
    return new GitStep<>(
        this,
        CommitFix.CONTRACT,
        new CommitFix.Input(
            "deploy", base, BRANCH, commit, "", "", "", "", List.of(), "", "", List.of(),
            List.of()),
        run);
  }

  GitStep<CommitFix.Input, CommitFix.Output> setReplicas(String file, String from, String to) {
    return step(
        CommitFix.CONTRACT,
        new CommitFix.Input(
            "deploy",
            base,
            BRANCH,
            "",
            file,
            "spec.replicas",
            from,
            to,
            List.of(),
            "",
            "",
            List.of(),
            List.of()));
  }

  GitStep<CommitFix.Input, CommitFix.Output> edit(Map<?, ?>... written) {
    List<FileEdit> edits =
        Stream.of(written).map(one -> Json.convert(one, FileEdit.class)).toList();
    return step(
        CommitFix.CONTRACT,
        new CommitFix.Input(
            "deploy", base, BRANCH, "", "", "", "", "", edits, "", "", List.of(), List.of()));
  }

  GitStep<ReadGitFile.Input, ReadGitFile.Output> readFile(
      String file, String field, String containing, boolean allowNotFound) {
    return step(
        ReadGitFile.CONTRACT,
        new ReadGitFile.Input("deploy", base, file, field, containing, allowNotFound));
  }

  GitStep<OpenPullRequest.Input, OpenPullRequest.Output> open() {
    return step(
        OpenPullRequest.CONTRACT,
        new OpenPullRequest.Input("deploy", base, BRANCH, "Revert 1.8", "It crashes.\n/merge"));
  }

  GitStep<GitContracts.Branches, MergePullRequest.Output> merge() {
    return step(MergePullRequest.CONTRACT, branches());
  }

  GitStep<GitContracts.Branches, GitContracts.Changed> closeRequest() {
    return step(ClosePullRequest.CONTRACT, branches());
  }

  GitStep<GitContracts.Branches, GitContracts.Changed> deleteBranch() {
    return step(DeleteBranch.CONTRACT, branches());
  }

  GitStep<ReadPullRequest.Input, ReadPullRequest.Output> read() {
    return step(ReadPullRequest.CONTRACT, new ReadPullRequest.Input("deploy", base, BRANCH));
  }

  /** Commits the revert and opens its pull request. Returns the merge, which is approved. */
  GitStep<GitContracts.Branches, MergePullRequest.Output> approvedMerge() {
    revert().act();
    open().act();
    GitStep<GitContracts.Branches, MergePullRequest.Output> merge = merge();
    merge.approve();
    return merge;
  }

  /**
   * Waits until the server has checked the pull request, and it is in this state. Returns its
   * summary.
   */
  String awaitState(String state) {
    List<ReadPullRequest.Output> seen = new ArrayList<>();
    var _ =
        Await.until(
            PATIENCE,
            () -> {
              seen.add(read().act().output());
              return seen.getLast().state().equals(state)
                  && !seen.getLast().summary().english().contains("finish checking");
            });
    assertThat(seen.getLast().state()).as("%s", seen.getLast()).isEqualTo(state);
    return seen.getLast().summary().english();
  }

  /** What the handlers have asked the server to change, whatever came of it. */
  List<String> changesSent() {
    return line.requests().stream()
        .flatMap(request -> FakeGitServer.change(request).stream())
        .toList();
  }

  private GitContracts.Branches branches() {
    return new GitContracts.Branches("deploy", base, BRANCH);
  }

  private <I extends Record, O> GitStep<I, O> step(ActionContract<I, O> contract, I input) {
    return new GitStep<>(this, contract, input, "run-1");
  }

  private HandlerList newHandlers() {
    String url = line.url() + (team.kind().equals("github") ? "/api/v3" : "");
    String configuration =
        """
        outbound: { allow-loopback: true }
        systems:
          git: { kind: %s, url: "%s", %s, repositories: { deploy: { project: %s, paths: [apps/shop], read-paths: [infra], ungated-paths: [apps/shop/flags] } } }
        """
            .formatted(team.kind(), url, login, project);
    Systems systems =
        new Systems(
            read(configuration + moreSystems).systems(), Secrets.of(Map.of("TOKEN", token))::find);
    repositories = new GitRepositories(systems);
    return new HandlerList(
        List.of(
            new CommitFixHandler(repositories, InstantSource.fixed(now), Updaters::apply),
            new ReadGitFileHandler(repositories),
            new DeleteBranchHandler(repositories),
            new OpenPullRequestHandler(repositories),
            new ClosePullRequestHandler(repositories),
            new ReadPullRequestHandler(repositories),
            new MergePullRequestHandler(repositories)),
        Set.of());
  }

  private static TasukiConfiguration read(String yaml) {
    try {
      Path file = Files.writeString(Files.createTempFile("tasuki", ".yml"), yaml);
      Loaded loaded = ConfigurationReader.read(file, new TreeMap<>());
      Files.delete(file);
      return loaded.configuration().orElseThrow(() -> new AssertionError(loaded.problems()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public String toString() {
    return team.kind();
  }

  @Override
  public void close() {
    line.close();
  }
}
