package dev.tasuki.activities.tests.git;

import com.google.common.base.Suppliers;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.tasuki.harness.GiteaServer;
import dev.tasuki.harness.TestTools;
import dev.tasuki.sandbox.git.FakeGitServer;
import dev.tasuki.sandbox.git.FakeGithubApp;
import dev.tasuki.sandbox.tools.NeededTool;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * The fake GitHub, the fake GitLab, and a real Gitea that starts at its first use and ends with the
 * JVM.
 */
final class GitHosts implements AutoCloseable {
  static final List<String> FAKES = List.of("github", "gitlab");
  static final List<String> ALL = List.of("github", "gitlab", "gitea");

  private static final Supplier<GiteaServer> GITEA = Suppliers.memoize(GitHosts::startGitea);
  private static final Supplier<String> HANAKO =
      Suppliers.memoize(() -> GITEA.get().addUser("hanako"));
  private static final AtomicInteger CREATED = new AtomicInteger();

  private final FakeGitServer github = new FakeGitServer(FakeGitServer.Product.GITHUB);
  private final FakeGitServer gitlab = new FakeGitServer(FakeGitServer.Product.GITLAB);

  /** A new repository on the server of this kind. */
  GitFixture on(String kind) {
    String name = "deploy-" + CREATED.incrementAndGet();
    return new GitFixture(
        switch (kind) {
          case "github" -> new RepositoryOnFake(kind, github, "acme/" + name);
          case "gitlab" -> new RepositoryOnFake(kind, gitlab, "acme/" + name);
          default -> new RepositoryOnGitea(GITEA.get(), HANAKO.get(), name);
        });
  }

  FakeGithubApp app() {
    return github.app();
  }

  private static GiteaServer startGitea() {
    Path program = NeededTool.fetch("Gitea", TestTools::fetchGitea).get();
    try {
      Path folder = Files.createTempDirectory("tasuki-gitea");
      GiteaServer server = new GiteaServer(program, folder);
      Runtime.getRuntime().addShutdownHook(new Thread(() -> remove(server, folder)));
      server.call("POST /orgs", Map.of("username", "acme"));
      return server;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void remove(GiteaServer server, Path folder) {
    server.close();
    try {
      MoreFiles.deleteRecursively(folder, RecursiveDeleteOption.ALLOW_INSECURE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    github.close();
    gitlab.close();
  }
}
