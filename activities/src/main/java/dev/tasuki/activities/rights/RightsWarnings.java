package dev.tasuki.activities.rights;

import static dev.tasuki.runs.view.asked.RightsWarning.MISSING;
import static dev.tasuki.runs.view.asked.RightsWarning.UNCHECKED;

import dev.tasuki.activities.aws.AccountRights;
import dev.tasuki.activities.dispatch.PreviewWarnings;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.kubernetes.access.ClusterRights;
import dev.tasuki.catalogue.Catalogue;
import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.catalogue.Fidelity;
import dev.tasuki.catalogue.Permission;
import dev.tasuki.catalogue.script.ScriptRules;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.Look;
import dev.tasuki.runbook.iam.WrittenCall;
import dev.tasuki.runs.start.OneOff;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Adds to the preview of a one-off step the rights that it or its undo lacks, or says that they
 * were not checked. The roles of an installation are made for its runbooks, and may not cover such
 * a step. A dry run has proved the rights already, since a refused one fails the preview.
 */
public record RightsWarnings(ClusterRights cluster, AccountRights account, Catalogue catalogue)
    implements PreviewWarnings {
  /** Four such questions fit into the time of a preview. */
  private static final Duration PATIENCE = Duration.ofSeconds(8);

  @Override
  public Look addedTo(Look look, ContractFacts facts, Attempt attempt) {
    ActionCall call = attempt.call();
    if (!OneOff.is(call.run().runbook())) {
      return look;
    }
    WrittenCall step = new WrittenCall(facts, call.input(), true);
    List<Text> effects = new ArrayList<>(look.effectTexts());
    if (!facts.risk().changes() || look.fidelity() == Fidelity.NONE) {
      effects.addAll(warnings(step, call.target(), reason -> reason));
    }
    step.inverse(catalogue)
        .filter(undo -> !facts.permissions().containsAll(undo.facts().permissions()))
        .map(undo -> warnings(undo, call.target(), reason -> Text.of("rights.of-undo", reason)))
        .ifPresent(effects::addAll);
    return Look.of(look.facts(), effects, look.fidelity());
  }

  private List<Text> warnings(WrittenCall call, Target target, UnaryOperator<Text> worded) {
    String action = call.facts().action();
    if (ScriptRules.applyTo(action)) {
      return List.of(UNCHECKED.asEffect(Text.of("rights.of-script")));
    }
    List<Permission> needed = call.facts().permissions();
    List<Text> warnings = new ArrayList<>();
    if (needed.stream().anyMatch(Permission.Rbac.class::isInstance)) {
      warnings.addAll(asked(action, () -> cluster.missing(call, target), worded));
    }
    if (needed.stream().anyMatch(Permission.Iam.class::isInstance)) {
      warnings.addAll(asked(action, () -> account.missing(call, target), worded));
    }
    if (call.facts().own()
        || !needed.stream()
            .allMatch(it -> it instanceof Permission.Rbac || it instanceof Permission.Iam)) {
      warnings.add(UNCHECKED.asEffect(worded.apply(Text.of("rights.elsewhere", action))));
    }
    return List.copyOf(warnings);
  }

  /** A question that fails or takes long does not hold the request up. */
  private static List<Text> asked(
      String action, Supplier<List<Text>> missing, UnaryOperator<Text> worded) {
    FutureTask<List<Text>> answer = new FutureTask<>(missing::get);
    Thread.ofVirtual().name("rights").start(answer);
    try {
      return answer.get(PATIENCE.toSeconds(), TimeUnit.SECONDS).stream()
          .map(reason -> MISSING.asEffect(worded.apply(reason)))
          .toList();
    } catch (ExecutionException | TimeoutException e) {
      Text why = e.getCause() instanceof RunbookException known ? known.text() : CauseText.of(e);
      return List.of(UNCHECKED.asEffect(worded.apply(Text.of("rights.unanswered", action, why))));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new RunbookException(RunbookError.CANCELLED, CauseText.of(e), e);
    } finally {
      answer.cancel(true);
    }
  }
}
