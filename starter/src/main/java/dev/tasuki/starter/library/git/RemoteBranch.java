package dev.tasuki.starter.library.git;

import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.configuration.systems.FollowedBranch;
import dev.tasuki.runbook.library.BranchCommit;
import dev.tasuki.runbook.library.BranchFiles;
import dev.tasuki.runbook.library.RunbookFiles;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import dev.tasuki.values.problem.Place;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.SourceText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import org.eclipse.jgit.lib.ObjectId;

/** The followed branch on its server. Nothing of it is written to disk. */
public final class RemoteBranch {
  /** Runbooks are asked for first, then their scripts, and then nothing is missing. */
  private static final int MOST_ROUNDS = 4;

  private static final int LARGEST_OBJECT = 4 * SourceText.MAXIMUM_BYTES;

  private final TasukiConfiguration configuration;
  private final FollowedBranch branch;
  private final Secrets secrets;
  private final Outbound outbound;

  public RemoteBranch(TasukiConfiguration configuration, Secrets secrets) {
    this.configuration = configuration;
    this.branch = configuration.branch().orElseThrow();
    this.secrets = secrets;
    Outbound usual = Outbound.of(configuration.outbound(), secrets);
    this.outbound = branch.repository().system().setting("proxy").map(usual::through).orElse(usual);
  }

  /** Whether it is reached directly, or through which proxy. */
  public Text way() {
    return outbound.way(URI.create(branch.repository().gitUrl()));
  }

  /**
   * The files of the newest commit, with whatever is wrong with them; absent if that commit is the
   * known one.
   *
   * @throws RunbookException if the branch cannot be read
   */
  public Optional<RunbookFiles> readUnless(Optional<BranchCommit> known) {
    try (GitHttp http = new GitHttp(branch, outbound, secrets)) {
      UploadPack server = new UploadPack(http);
      ObjectId head =
          server
              .head(branch.name())
              .orElseThrow(() ->
                  new RunbookException(
                      RunbookError.RUNBOOKS_REFUSED,
                      Text.of("git.no-branch", branch.repository().project(), branch.name())));
      BranchCommit commit = new BranchCommit(branch.title(), head.name());
      return known.equals(Optional.of(commit))
          ? Optional.empty()
          : Optional.of(read(server, head).at(commit));
    } catch (RunbookException e) {
      throw unreadable(e.text(), e);
    } catch (IOException | UncheckedIOException e) {
      throw unreadable(CauseText.of(e).rewritten(Masks::over).oneLine().cut(300), e);
    }
  }

  private RunbookException unreadable(Text why, Exception cause) {
    return new RunbookException(
        RunbookError.RUNBOOKS_REFUSED,
        Text.of("branch.unreadable", branch.title(), branch.repository().site(), why),
        cause);
  }

  private RunbookFiles read(UploadPack server, ObjectId head) throws IOException {
    int largest = branch.bundle().isPresent() ? BranchFiles.LARGEST_BUNDLE : LARGEST_OBJECT;
    try (FetchedCommit commit = new FetchedCommit(head, largest)) {
      commit.add(server.commit(head));
      for (int round = 0; round < MOST_ROUNDS; round++) {
        RunbookFiles files = BranchFiles.read(commit, configuration);
        List<ObjectId> missing = commit.takeMissing();
        if (missing.isEmpty()) {
          return files;
        }
        commit.add(server.files(missing));
      }
      throw new RunbookException(RunbookError.RUNBOOKS_REFUSED, Text.of("branch.git.incomplete"));
    } catch (GitHttp.TooLargeException e) {
      Problems problems = new Problems();
      problems.error(
          RunbookError.FILE_UNREADABLE,
          Place.ofFile(branch.paths().getFirst()),
          Text.of("branch.git.large", GitHttp.MOST_MEBIBYTES));
      return RunbookFiles.of(List.of(), problems);
    }
  }
}
