package dev.tasuki.activities.git.pull;

import dev.tasuki.activities.git.RemoteRepository;
import dev.tasuki.activities.git.SourceTree;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Map;

/** What else an approval of a merge shows and rests on, beside the lines that it changes. */
public interface MergeProof {
  MergeProof NONE = (_, _, _) -> new Shown(Map.of(), List.of());

  /**
   * What a proof has found.
   *
   * @param facts join those of the approval
   * @param effects at most 8 lines, which follow the first line of the preview
   */
  record Shown(Map<String, Object> facts, List<Text> effects) {}

  /**
   * Called outside the repository's lock. It may throw a {@code RunbookException} to refuse.
   *
   * @param base the files at the head of the base branch
   * @param merged the files as the merge would leave them
   */
  Shown of(RemoteRepository repository, SourceTree base, SourceTree merged);
}
