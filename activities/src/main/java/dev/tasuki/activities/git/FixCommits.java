package dev.tasuki.activities.git;

import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.runs.start.RunReference;
import java.io.IOException;
import java.util.Optional;
import org.eclipse.jgit.revwalk.RevCommit;

/** The messages of Tasuki's commits, by which it knows them again. */
public final class FixCommits {
  private static final String RUN = "Tasuki-Run";
  private static final String CHANGE = "Tasuki-Change";

  private FixCommits() {}

  static String message(String subject, String body, String change, RunReference run) {
    return "%s\n\n%s\n\n%s: %s\n%s: %s\n".formatted(subject, body, CHANGE, change, RUN, mark(run));
  }

  /** Whether it was made from other inputs. The commits of release 0.4.0 do not say. */
  static boolean isOtherChange(RevCommit commit, String change) {
    return commit.getFooterLines(CHANGE).stream().anyMatch(made -> !made.equals(change));
  }

  static boolean isOf(RevCommit commit, RunReference run) {
    return commit.getFooterLines(RUN).contains(mark(run));
  }

  /** Whether it is a commit of Tasuki, or the merge of one. */
  public static boolean isFix(RepositoryCopy copy, RevCommit commit) throws IOException {
    Optional<RevCommit> merged =
        commit.getParentCount() == 2 ? copy.commit(commit.getParent(1).name()) : Optional.empty();
    // Its branch may have been updated from the base.
    while (merged.isPresent() && merged.get().getParentCount() == 2) {
      merged = copy.parent(merged.get());
    }
    return merged.orElse(commit).getFullMessage().contains(RUN + ": ");
  }

  public static String subject(RevCommit commit) {
    return OutsideText.line(Masks.over(commit.getShortMessage()), 100);
  }

  /** Its message without the subject. */
  public static String details(RevCommit commit) {
    String[] parts = commit.getFullMessage().split("\n\n", 2);
    return parts.length == 2 ? OutsideText.lines(parts[1].strip(), 4_000) : "";
  }

  private static String mark(RunReference run) {
    return run.workflowId() + " " + run.firstRunId();
  }
}
