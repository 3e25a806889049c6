package dev.tasuki.cli.importer.rundeck;

import dev.tasuki.runbook.draft.Draft;
import dev.tasuki.runbook.draft.DraftBody;
import dev.tasuki.runbook.draft.DraftStep;
import dev.tasuki.runbook.draft.DraftText;
import dev.tasuki.runbook.draft.NotUnderstoodException;
import dev.tasuki.runbook.draft.WrittenDraft;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The jobs of one file. Each gets a draft, after the drafts of the jobs that it refers to. */
public final class RundeckJobs {
  private static final int MOST_JOBS = 200;
  private static final int DEEPEST_REFERENCE = 20;
  private static final Pattern XML = Pattern.compile("\\s*<(\\?xml|joblist|job>)");
  private static final Pattern SEQUENCE = Pattern.compile("[\\s{,][\"']?sequence[\"']?\\s*:");

  private final List<Map<?, ?>> jobs = new ArrayList<>();
  private final List<String> ids = new ArrayList<>();
  private final Map<Integer, DraftedJob> drafted = new HashMap<>();
  private final Set<Integer> begun = new HashSet<>();
  private final BiFunction<String, Function<Draft, DraftBody>, WrittenDraft> drafter;

  /** Whether a file is meant to be one with jobs. */
  public static boolean recognizes(String name, String text) {
    if (name.matches("(?i).*\\.(md|markdown|mdx)")) {
      return false;
    }
    return isXml(name, text)
        || (!text.contains("mainSteps")
            && SEQUENCE.matcher(" " + text).find()
            && (name.matches("(?i).*\\.(ya?ml|json)") || text.contains("loglevel")));
  }

  private static boolean isXml(String name, String text) {
    return name.matches("(?i).*\\.xml") || XML.matcher(text).lookingAt();
  }

  /**
   * Reads a file.
   *
   * @param id that the user chose: of the only job, or else the beginning of each
   * @param drafter writes and checks the draft of this id, and may call the reader several times
   * @throws NotUnderstoodException if the file has anything but jobs
   */
  public RundeckJobs(
      String name,
      String text,
      Optional<String> id,
      BiFunction<String, Function<Draft, DraftBody>, WrittenDraft> drafter) {
    this.drafter = drafter;
    List<Object> items = isXml(name, text) ? JobXml.items(text) : JobTree.items(text);
    if (items.size() > MOST_JOBS) {
      throw new NotUnderstoodException("rundeck.file.many", String.valueOf(MOST_JOBS));
    }
    for (Object item : items) {
      Map<?, ?> job = item instanceof Map<?, ?> map ? map : Map.of();
      JobFields fields = new JobFields(job);
      String fullName = JobIds.fullName(fields);
      if (fullName.isEmpty() || !job.containsKey("sequence")) {
        throw new NotUnderstoodException("rundeck.file.job", String.valueOf(jobs.size() + 1));
      }
      String own = JobIds.of(id.map(start -> start + "/").orElse("") + fullName);
      own = items.size() == 1 ? id.orElse(own) : own;
      ids.add(ids.contains(own) ? JobIds.withDigest(own, fullName + jobs.size()) : own);
      jobs.add(job);
    }
  }

  /** Drafts every job. */
  public void draftAll() {
    IntStream.range(0, jobs.size()).forEach(this::drafted);
  }

  private DraftedJob drafted(int index) {
    if (drafted.containsKey(index)) {
      return drafted.get(index);
    }
    if (begun.size() - drafted.size() > DEEPEST_REFERENCE || !begun.add(index)) {
      throw new NotUnderstoodException("rundeck.why.cycle", ids.get(index));
    }
    List<Job> attempts = new ArrayList<>();
    WrittenDraft written =
        drafter.apply(
            ids.get(index),
            draft -> {
              attempts.add(Job.of(draft, new JobFields(jobs.get(index))));
              return body(attempts.getLast());
            });
    Job job = attempts.getLast();
    drafted.put(
        index, new DraftedJob(ids.get(index), job.draft(), written, job.variables().options));
    return drafted(index);
  }

  /** A UUID counts before the name, unless the reference says otherwise. */
  private Optional<DraftedJob> find(JobFields reference) {
    String uuid = reference.peekFlag("useName") ? "" : reference.peek("uuid");
    List<JobFields> all = jobs.stream().map(JobFields::new).toList();
    Optional<JobFields> byUuid =
        all.stream()
            .filter(
                job -> !uuid.isEmpty() && List.of(job.peek("uuid"), job.peek("id")).contains(uuid))
            .findFirst();
    String name = JobIds.fullName(reference);
    return byUuid
        .or(() -> all.stream().filter(job -> JobIds.fullName(job).equals(name)).findFirst())
        .map(job -> drafted(all.indexOf(job)));
  }

  private DraftBody body(Job job) {
    Draft draft = job.draft();
    JobFields fields = job.fields();
    fields.skip("id", "uuid", "group", "project", "loglevel", "defaultTab", "preserveOrder");
    fields.skipIf("multipleExecutions", "false");
    fields.fields("plugins");
    if (fields.isOff("executionEnabled")) {
      job.notes().block(draft.text("rundeck.gap.disabled"));
    }
    String title = DraftText.shown(fields.text("name"), 100);
    List<DraftStep> commands =
        new JobSequence(job, new JobReferences(job, this::find)).steps(title);
    if (commands.isEmpty()) {
      job.notes().block(draft.text("rundeck.gap.empty"));
    }
    draft.parameters().keepThoseOf(commands);
    JobSchedule.add(job);
    String description = fields.text("description");
    fields.unread().forEach(path -> job.notes().decide(draft.text("rundeck.todo.unread", path)));
    List<DraftStep> steps = new ArrayList<>(job.notes().refusal());
    steps.addAll(commands);
    List<String> whole = description.length() > 500 ? List.of(description) : List.of();
    return new DraftBody(title, description, steps, job.notes().decisions(), whole);
  }
}
