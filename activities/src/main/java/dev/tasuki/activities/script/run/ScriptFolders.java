package dev.tasuki.activities.script.run;

import dev.tasuki.activities.dispatch.BindingChanged;
import dev.tasuki.activities.git.CommitFolder;
import dev.tasuki.activities.git.RemoteRepository;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.script.CarriedFile;
import dev.tasuki.catalogue.script.ScriptFolder;
import dev.tasuki.runs.binding.BoundPart;
import dev.tasuki.runs.file.FileStore;
import dev.tasuki.runs.signature.HistoryKeys;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.yaml.PackedFolder;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Finds the content of the folder that a runbook carries. The starter has stored a folder beside
 * the runbook. A commit is read by the first script that needs it, and a note in the store gives
 * all later scripts of the run the same one.
 *
 * @param repositories opens a declared repository by its name
 */
public record ScriptFolders(
    FileStore store, BiFunction<String, Target, RemoteRepository> repositories) {
  /** For a worker that reaches no repository. */
  public static ScriptFolders besideRunbooks(FileStore store) {
    return new ScriptFolders(
        store,
        (name, _) -> {
          throw new RunbookException(
              RunbookError.TARGET_UNCONFIGURED,
              Text.of("name.unlisted", name, "systems.*.repositories"));
        });
  }

  /** A commit, and the digest of the folder in it. */
  private record Resolved(String commit, String digest) {
    static Resolved ofNote(String name) {
      return new Resolved(name.substring(0, 40), "sha256:" + name.substring(41));
    }

    String note() {
      return commit + "-" + digest.substring("sha256:".length());
    }
  }

  /** The digest of the content that this run uses. */
  public String digest(ScriptFolder folder, Attempt attempt) {
    store.checkConfigured();
    return folder.repository().isEmpty() ? folder.digest() : resolve(folder, attempt).digest();
  }

  /** The commit, for an approval to show and bind. The inputs themselves bind a pinned folder. */
  public List<BoundPart> bound(ScriptFolder folder, Attempt attempt) {
    return folder.pinned() ? List.of() : List.of(part(folder, resolve(folder, attempt), attempt));
  }

  /** Throws if the commit is not the approved one, as after a loss of the store. */
  public CarriedFile archive(ScriptFolder folder, Attempt attempt) {
    store.checkConfigured();
    if (folder.repository().isEmpty()) {
      return archive(folder, folder.digest());
    }
    Resolved resolved = resolve(folder, attempt);
    BoundPart now = part(folder, resolved, attempt);
    attempt
        .call()
        .binding()
        .filter(_ -> !folder.pinned() && attempt.call().approval().isPresent())
        .ifPresent(it -> BindingChanged.check(it, List.of(now), _ -> Optional.of(now.value())));
    return archive(folder, resolved.digest());
  }

  private CarriedFile archive(ScriptFolder folder, String digest) {
    return FolderArchive.of(stored(folder, digest), store.keys().get().map(HistoryKeys::current));
  }

  private static BoundPart part(ScriptFolder folder, Resolved resolved, Attempt attempt) {
    String name = folder.repository() + ":" + folder.path();
    return BoundPart.named(BoundPart.FOLDER, name, attempt.call().target().name())
        .withValue(resolved.commit());
  }

  private PackedFolder stored(ScriptFolder folder, String digest) {
    return store
        .folder(digest)
        .orElseThrow(() ->
            new RunbookException(
                RunbookError.PAYLOAD_UNREACHABLE, Text.of("carried.lost", folder.path())));
  }

  /**
   * The store cannot create a file only if it is absent. So notes are only added, and a run that
   * has two, because a branch moved between two simultaneous first scripts, uses neither.
   */
  private Resolved resolve(ScriptFolder folder, Attempt attempt) {
    RemoteRepository repository = repositories.apply(folder.repository(), attempt.call().target());
    if (!repository.declared().allowsReading(folder.path())) {
      throw new RunbookException(
          RunbookError.TARGET_INVALID,
          Text.of("git.unreadable-path", folder.path(), folder.repository()));
    }
    String revision = revision(folder, attempt);
    RunReference run = attempt.proven().root().orElse(attempt.call().run());
    String notes =
        FileStore.FOLDER
            + "/"
            + FileStore.key(
                "commit", run.firstRunId(), repository.identity(), revision, folder.path());
    List<String> found = notesIn(notes);
    if (found.isEmpty()) {
      CommitFolder read = repository.work(copy -> CommitFolder.read(copy, revision, folder.path()));
      store.putFolder(read.content());
      String note = new Resolved(read.commit(), read.content().digest()).note();
      store.write(notes + "/" + note, new byte[0]);
      found = notesIn(notes);
    }
    if (found.size() != 1) {
      throw new RunbookException(
          RunbookError.TARGET_INVALID, Text.of("carried.moved", folder.repository()));
    }
    return Resolved.ofNote(found.getFirst());
  }

  private List<String> notesIn(String notes) {
    return store.using(shared -> shared.list(notes)).stream()
        .filter(name -> name.matches(ScriptFolder.COMMIT_ID + "-[0-9a-f]{64}"))
        .toList();
  }

  private static String revision(ScriptFolder folder, Attempt attempt) {
    return folder.parameter().isEmpty()
        ? folder.commit()
        : attempt.proven().parameters().getOrDefault(folder.parameter(), "").toString();
  }
}
