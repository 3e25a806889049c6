package dev.tasuki.activities.git;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.catalogue.git.FileEdit;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.eclipse.jgit.diff.DiffEntry;
import org.eclipse.jgit.dircache.DirCache;
import org.eclipse.jgit.dircache.DirCacheEditor;
import org.eclipse.jgit.dircache.DirCacheEntry;
import org.eclipse.jgit.lib.CommitBuilder;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.FileMode;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.ObjectInserter;
import org.eclipse.jgit.lib.ObjectReader;
import org.eclipse.jgit.lib.PersonIdent;
import org.eclipse.jgit.merge.MergeChunk;
import org.eclipse.jgit.merge.MergeResult;
import org.eclipse.jgit.merge.MergeStrategy;
import org.eclipse.jgit.merge.ResolveMerger;
import org.eclipse.jgit.revwalk.RevCommit;
import org.jspecify.annotations.Nullable;

/**
 * Works out the files after a revert, an edit or a merge, within the declared paths. Nothing is
 * sent.
 */
public record TreeEdits(RepositoryCopy copy) {
  /** Takes back what one commit changed in the declared paths, and keeps all later commits. */
  public NewTree revert(RevCommit head, RevCommit faulty) throws IOException {
    Optional<RevCommit> parent = copy.parent(faulty);
    if (parent.isEmpty() || !copy.contains(head, faulty)) {
      return new NewTree.Stuck(
          Text.of("git.not-on-branch", ShortHash.of(faulty.name()), copy.depth()));
    }
    List<DirCacheEditor.PathEdit> back = new ArrayList<>();
    List<DiffEntry> changes = copy.changes(faulty.getTree(), parent.get().getTree());
    for (DiffEntry change : changes) {
      String path = RepositoryCopy.path(change);
      if (copy.declared().allows(path)) {
        back.add(
            change.getChangeType() == DiffEntry.ChangeType.DELETE
                ? new DirCacheEditor.DeletePath(path)
                : put(path, change.getNewId().toObjectId(), change.getNewMode()));
      }
    }
    if (back.isEmpty() && !changes.isEmpty()) {
      return new NewTree.Stuck(
          Text.of(
              "git.undeclared-path",
              OutsideText.line(RepositoryCopy.path(changes.getFirst()), 200),
              copy.declared().name()));
    }
    ResolveMerger merger = (ResolveMerger) MergeStrategy.RESOLVE.newMerger(copy.git(), true);
    merger.setBase(faulty);
    return merged(merger, head, edited(faulty.getTree(), back));
  }

  /** Sets one value. If the new one stands there already, the files stay as they are. */
  public NewTree set(RevCommit head, String file, String address, String from, String to)
      throws IOException {
    if (!copy.declared().allows(file)) {
      return new NewTree.Stuck(Text.of("git.undeclared-path", file, copy.declared().name()));
    }
    String text = copy.text(head.getTree(), file).orElse("");
    List<YamlValue> values = YamlValues.of(text);
    List<YamlValue> found = values.stream().filter(one -> one.address().equals(address)).toList();
    if (found.isEmpty()) {
      found = values.stream().filter(one -> one.hasShortAddress(address)).toList();
    }
    if (found.size() != 1) {
      return new NewTree.Stuck(Text.of("git.not-once", file, address, found.size()));
    }
    YamlValue old = found.getFirst();
    if (old.value().equals(to)) {
      return new NewTree.Made(head.getTree());
    }
    if (!old.value().equals(from)) {
      String shown = MaskedFile.read(copy, head.getTree(), file).shown(old);
      return new NewTree.Stuck(Text.of("git.other-value", file, old.line(), shown, from));
    }
    Optional<String> edited = YamlValues.replace(text, old, to);
    if (edited.isEmpty()) {
      return new NewTree.Stuck(Text.of("git.not-writable", file, old.line(), to));
    }
    return new NewTree.Made(written(head.getTree(), file, edited));
  }

  /** Applies the edits in order, each to the result of those before it. */
  NewTree apply(RevCommit head, List<FileEdit> edits) throws IOException {
    ObjectId tree = head.getTree();
    for (FileEdit edit : edits) {
      String file = edit.file();
      RepositoryCopy.checkPath(file);
      if (!copy.declared().allows(file)) {
        return new NewTree.Stuck(Text.of("git.undeclared-path", file, copy.declared().name()));
      }
      Optional<String> content = FileEditor.apply(edit, copy.textIfPresent(tree, file));
      tree = written(tree, file, content);
      // Approvers would see no lines of a file that has become binary or too large.
      if (!copy.text(tree, file).equals(content)) {
        return new NewTree.Stuck(Text.of("git.no-text", file));
      }
    }
    return new NewTree.Made(tree);
  }

  /** Gives files of an earlier commit other texts, and keeps what the branch has changed since. */
  NewTree rewrite(RevCommit head, RevCommit at, Map<String, Optional<String>> texts)
      throws IOException {
    NewTree rewritten = write(at.getTree(), texts);
    if (rewritten instanceof NewTree.Made made) {
      ResolveMerger merger = (ResolveMerger) MergeStrategy.RESOLVE.newMerger(copy.git(), true);
      merger.setBase(at);
      return merged(merger, head, made.tree());
    }
    return rewritten;
  }

  /** Gives files other texts; an absent one deletes its file. */
  NewTree write(ObjectId before, Map<String, Optional<String>> texts) throws IOException {
    ObjectId tree = before;
    for (Map.Entry<String, Optional<String>> file : texts.entrySet()) {
      if (!copy.declared().allows(file.getKey())) {
        return new NewTree.Stuck(
            Text.of("git.undeclared-path", file.getKey(), copy.declared().name()));
      }
      tree = written(tree, file.getKey(), file.getValue());
    }
    return new NewTree.Made(tree);
  }

  /** The tree with another content of one file, which keeps its mode, or without that file. */
  private ObjectId written(ObjectId tree, String file, Optional<String> content)
      throws IOException {
    if (content.isEmpty()) {
      return edited(tree, List.of(new DirCacheEditor.DeletePath(file)));
    }
    FileMode mode = copy.mode(tree, file);
    try (ObjectInserter inserter = copy.git().newObjectInserter()) {
      ObjectId blob = inserter.insert(Constants.OBJ_BLOB, content.get().getBytes(UTF_8));
      inserter.flush();
      return edited(
          tree,
          List.of(put(file, blob, mode.equals(FileMode.MISSING) ? FileMode.REGULAR_FILE : mode)));
    }
  }

  /** Merges a branch into its base, as the server would. */
  public NewTree merge(RevCommit base, RevCommit branch) throws IOException {
    NewTree merged =
        merged((ResolveMerger) MergeStrategy.RECURSIVE.newMerger(copy.git(), true), base, branch);
    if (merged instanceof NewTree.Made made) {
      for (DiffEntry change : copy.changes(base.getTree(), made.tree())) {
        String path = RepositoryCopy.path(change);
        if (!copy.declared().allows(path)) {
          return new NewTree.Stuck(
              Text.of("git.undeclared-path", OutsideText.line(path, 200), copy.declared().name()));
        }
      }
    }
    return merged;
  }

  /** Makes a commit in the copy only. */
  public ObjectId commit(ObjectId tree, RevCommit parent, String message, Instant at)
      throws IOException {
    PersonIdent tasuki =
        new PersonIdent("Tasuki", "tasuki@users.noreply.invalid", at, ZoneOffset.UTC);
    CommitBuilder commit = new CommitBuilder();
    commit.setTreeId(tree);
    commit.setParentId(parent);
    commit.setAuthor(tasuki);
    commit.setCommitter(tasuki);
    commit.setMessage(message);
    try (ObjectInserter inserter = copy.git().newObjectInserter()) {
      ObjectId id = inserter.insert(commit);
      inserter.flush();
      return id;
    }
  }

  private static NewTree merged(ResolveMerger merger, RevCommit ours, ObjectId theirs)
      throws IOException {
    if (merger.merge(ours, theirs)) {
      return new NewTree.Made(merger.getResultTreeId());
    }
    String file = merger.getUnmergedPaths().stream().findFirst().orElse("");
    return new NewTree.Stuck(
        Text.of(
            "git.conflict",
            OutsideText.line(file, 200),
            firstConflict(merger.getMergeResults().get(file))));
  }

  /** The line of the base branch; 1 if the file as a whole is in conflict. */
  private static int firstConflict(@Nullable MergeResult<?> result) {
    if (result != null) {
      for (MergeChunk chunk : result) {
        if (chunk.getConflictState() == MergeChunk.ConflictState.FIRST_CONFLICTING_RANGE) {
          return chunk.getBegin() + 1;
        }
      }
    }
    return 1;
  }

  private ObjectId edited(ObjectId before, List<DirCacheEditor.PathEdit> edits) throws IOException {
    try (ObjectReader reader = copy.git().newObjectReader();
        ObjectInserter inserter = copy.git().newObjectInserter()) {
      DirCache files = DirCache.read(reader, before);
      DirCacheEditor editor = files.editor();
      edits.forEach(editor::add);
      editor.finish();
      ObjectId tree = files.writeTree(inserter);
      inserter.flush();
      return tree;
    }
  }

  private static DirCacheEditor.PathEdit put(String path, ObjectId content, FileMode mode) {
    return new DirCacheEditor.PathEdit(path) {
      @Override
      public void apply(DirCacheEntry entry) {
        entry.setFileMode(mode);
        entry.setObjectId(content);
      }
    };
  }
}
