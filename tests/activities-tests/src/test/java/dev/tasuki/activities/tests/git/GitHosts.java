package dev.tasuki.activities.tests.git;

import com.google.common.base.Suppliers;
import com.google.common.io.Closer;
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
import java.util.function.Supplier;

/** The fake GitHub, the fake GitLab, and a real Gitea that starts when it is first asked for. */
final class GitHosts implements AutoCloseable {
  static final List<String> FAKES = List.of("github", "gitlab");
  static final List<String> ALL = List.of("github", "gitlab", "gitea");

  private final Closer started = Closer.create();
  private final FakeGitServer github = new FakeGitServer(FakeGitServer.Product.GITHUB);
  private final FakeGitServer gitlab = new FakeGitServer(FakeGitServer.Product.GITLAB);
  private final Supplier<GiteaServer> gitea = Suppliers.memoize(this::startGitea);
  private final Supplier<String> hanako = Suppliers.memoize(() -> gitea.get().addUser("hanako"));
  private int created;

  /** A new repository on the server of this kind. */
  GitFixture on(String kind) {
    String name = "deploy-" + ++created;
    return new GitFixture(
        switch (kind) {
          case "github" -> new RepositoryOnFake(kind, github, "acme/" + name);
          case "gitlab" -> new RepositoryOnFake(kind, gitlab, "acme/" + name);
          default -> new RepositoryOnGitea(gitea.get(), hanako.get(), name);
        });
  }

  FakeGithubApp app() {
    return github.app();
  }

  private GiteaServer startGitea() {
    Path program = NeededTool.fetch("Gitea", TestTools::fetchGitea).get();
    try {
      Path folder = Files.createTempDirectory("tasuki-gitea");
      started.register(
          () -> MoreFiles.deleteRecursively(folder, RecursiveDeleteOption.ALLOW_INSECURE));
      GiteaServer server = new GiteaServer(program, folder);
      started.register(server::close);
      server.call("POST /orgs", Map.of("username", "acme"));
      return server;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() throws IOException {
    github.close();
    gitlab.close();
    started.close();
  }
}
