package dev.tasuki.cli.importer.rundeck;

import dev.tasuki.runbook.draft.Draft;
import dev.tasuki.runbook.draft.DraftStep;
import dev.tasuki.runbook.draft.DraftText;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Arranges the commands of a job by its strategy, inside one gate. */
final class JobSequence {
  private final Job job;
  private final Draft draft;
  private final JobFields sequence;
  private final JobNodes nodes;
  private final JobLimits limits;
  private final List<JobCommand> commands = new ArrayList<>();
  private final CommandSteps drafting;
  private final JobFailures failures;

  JobSequence(Job job, JobReferences references) {
    this.job = job;
    draft = job.draft();
    sequence = job.fields().fields("sequence");
    nodes = new JobNodes(job);
    limits = new JobLimits(job);
    int number = 0;
    for (JobFields fields : sequence.list("commands")) {
      String place = draft.text("draft.place.step", String.valueOf(++number));
      if (fields.isOff("enabled")) {
        job.notes().decide(draft.text("rundeck.todo.disabledStep", place));
        fields.skip(fields.keys().toArray(String[]::new));
      } else if (halts()) {
        job.notes().decide(draft.text("rundeck.todo.afterHalt", place));
        fields.skip(fields.keys().toArray(String[]::new));
      } else if (fields.peek("type").equals("log-data-step")) {
        job.notes().decide(draft.text("rundeck.todo.logStep", place));
        fields.skip("type", "nodeStep", "description", "configuration");
      } else {
        String words = DraftText.shown(fields.peek("description"), 200);
        String id = DraftText.camel(words.replaceFirst("^((\\S+ ){3}\\S+) .*", "$1"));
        commands.add(
            JobCommand.of(
                fields,
                place,
                id.length() < 3 || !words.matches("\\p{ASCII}*") ? "step" + number : id,
                !nodes.isLocal()));
      }
    }
    drafting = new CommandSteps(job, limits, references);
    failures = new JobFailures(job, drafting, sequence.flag("keepgoing"));
  }

  private boolean halts() {
    return !commands.isEmpty() && commands.getLast().isHalt();
  }

  /** The variables that the commands from this one on name, with their error handlers. */
  private Set<String> named(int first) {
    Set<String> named = new HashSet<>();
    for (JobCommand command : commands.subList(first, commands.size())) {
      named.addAll(command.variables());
      named.addAll(ContextReference.all(command.fields().peekAll("errorhandler")));
    }
    return named;
  }

  /** Empty if the job has no commands. */
  List<DraftStep> steps(String title) {
    sequence.skipIf("strategy", "node-first|step-first|sequential|parallel");
    JobFields strategies = sequence.fields("pluginConfig").fields("WorkflowStrategy");
    strategies.keys().forEach(strategies::fields);
    String strategy = sequence.peek("strategy").strip();
    if (!strategy.matches("|node-first|step-first|sequential|parallel")) {
      job.notes().block(draft.text("rundeck.gap.strategy", sequence.text("strategy")));
    }
    List<DraftStep> body = new ArrayList<>();
    StepScope server = new StepScope(draft.runner());
    StepScope hosts = server.onHosts(nodes.runner());
    int at = 0;
    while (at < commands.size() && !draft.overfull()) {
      int end = at + 1;
      if (!isDispatched(at)) {
        body.addAll(failures.steps(commands.get(at), server, named(end)));
      } else {
        while (strategy.matches("|node-first") && end < commands.size() && isDispatched(end)) {
          end++;
        }
        body.add(
            loop(at, end, strategy.equals("parallel") ? server.onHosts(nodes.runner()) : hosts));
      }
      at = end;
    }
    if (strategy.equals("parallel") && commands.size() > 1) {
      body = parallel(body);
    }
    body.addAll(halts() ? List.of() : failures.verdict());
    return body.isEmpty()
        ? body
        : Stream.concat(nodes.before().stream(), gated(body, title).stream()).toList();
  }

  private boolean isDispatched(int command) {
    return commands.get(command).isNodeStep() && !nodes.isLocal();
  }

  private DraftStep loop(int first, int end, StepScope scope) {
    List<DraftStep> steps = new ArrayList<>();
    int mark = failures.mark();
    for (int i = first; i < end && !draft.overfull(); i++) {
      steps.addAll(failures.steps(commands.get(i), scope, named(i + 1)));
    }
    boolean concurrent = commands.subList(first, end).stream().noneMatch(JobCommand::isLocal);
    DraftStep loop = nodes.loop(steps, concurrent);
    failures.leaveLoop(mark, loop.id());
    scope.leaveLoop(loop.id());
    return loop;
  }

  /** Tasuki refuses concurrent scripts in one place, unless they are in loops. */
  private List<DraftStep> parallel(List<DraftStep> body) {
    boolean apart =
        body.size() == commands.size() && commands.stream().noneMatch(JobCommand::isLocal);
    boolean loops = !nodes.isLocal() && commands.stream().allMatch(JobCommand::isNodeStep);
    if (apart && (loops || commands.stream().allMatch(JobCommand::isReference))) {
      return new ArrayList<>(List.of(new DraftStep().set("parallel", body)));
    }
    job.notes().decide(draft.text("rundeck.todo.parallel"));
    return body;
  }

  private List<DraftStep> gated(List<DraftStep> body, String title) {
    Optional<String> timeout = limits.ofJob();
    if (!drafting.hasScripts() && timeout.isEmpty()) {
      return body;
    }
    DraftStep all =
        body.size() == 1 && timeout.isEmpty() && !body.getFirst().id().isEmpty()
            ? body.getFirst()
            : new DraftStep().set("id", draft.id("job"));
    if (drafting.hasScripts()) {
      all.set("gate", draft.text("rundeck.gate", title));
    }
    timeout.ifPresent(time -> all.set("timeout", time));
    return List.of(body.contains(all) ? all : all.set("steps", body));
  }
}
