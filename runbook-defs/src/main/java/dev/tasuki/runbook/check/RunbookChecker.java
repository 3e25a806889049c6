package dev.tasuki.runbook.check;

import dev.tasuki.catalogue.Catalogue;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.runbook.check.expression.ExpressionsFit;
import dev.tasuki.runbook.check.input.GitEditsFit;
import dev.tasuki.runbook.check.input.InputsFit;
import dev.tasuki.runbook.check.input.NamesConfigured;
import dev.tasuki.runbook.check.input.RunnersAllow;
import dev.tasuki.runbook.check.input.RunsFit;
import dev.tasuki.runbook.check.input.ScriptsFit;
import dev.tasuki.runbook.check.input.TriggersFill;
import dev.tasuki.runbook.check.safety.BranchesApart;
import dev.tasuki.runbook.check.safety.CalledFilesBound;
import dev.tasuki.runbook.check.safety.CoversUsed;
import dev.tasuki.runbook.check.safety.DraftReviewed;
import dev.tasuki.runbook.check.safety.DrainsCordoned;
import dev.tasuki.runbook.check.safety.EvidenceBeforeIrreversible;
import dev.tasuki.runbook.check.safety.GapsSeen;
import dev.tasuki.runbook.check.safety.GateAroundDisruption;
import dev.tasuki.runbook.check.safety.GateTargetsKnown;
import dev.tasuki.runbook.check.safety.GatesPassable;
import dev.tasuki.runbook.check.safety.GuardsOnlyRead;
import dev.tasuki.runbook.check.safety.LockAroundDisruption;
import dev.tasuki.runbook.check.safety.ParametersStayData;
import dev.tasuki.runbook.check.safety.PhasesKeepPromise;
import dev.tasuki.runbook.check.safety.PremiseSaid;
import dev.tasuki.runbook.check.safety.PreviewsFit;
import dev.tasuki.runbook.check.safety.RiskOnlyRaised;
import dev.tasuki.runbook.check.safety.UndoKnown;
import dev.tasuki.runbook.check.safety.VerifyAfterDisruption;
import dev.tasuki.runbook.check.safety.WayBackKnown;
import dev.tasuki.runbook.link.Linked;
import dev.tasuki.runbook.parse.FileKind;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.SourceText;
import java.util.List;
import java.util.Optional;

/** Checks runbooks, blocks and guards: how they are written and what they mean. */
public final class RunbookChecker {
  private static final List<Applied> RULES =
      List.of(
          everywhere(new ActionsKnown()),
          inRunbooks(new TargetNamed()),
          everywhere(new InputsFit()),
          everywhere(new ScriptsFit()),
          inRunbooks(new ParametersStayData()),
          everywhere(new RunsFit()),
          everywhere(new ChildrenNamed()),
          everywhere(new ExpressionsFit()),
          everywhere(new DurationsBounded()),
          everywhere(new KeysFitStep()),
          everywhere(new RetryFits()),
          everywhere(new GuardsOnlyRead()),
          inRunbooks(new PhasesKeepPromise()),
          inRunbooks(new GateAroundDisruption()),
          inRunbooks(new LockAroundDisruption()),
          inRunbooks(new EvidenceBeforeIrreversible()),
          everywhere(new RiskOnlyRaised()),
          inRunbooks(new GateTargetsKnown()),
          everywhere(new PreviewsFit()),
          everywhere(new UndoKnown()),
          inRunbooks(new WayBackKnown()),
          inRunbooks(new VerifyAfterDisruption()),
          inRunbooks(new TriggersFill()),
          inRunbooks(new PremiseSaid()),
          everywhere(new TimeoutsSuffice()),
          inRunbooks(new DrainsCordoned()),
          everywhere(new GapsSeen()),
          everywhere(new StepsReachable()),
          inRunbooks(new BranchesApart()),
          everywhere(new CoversUsed()),
          everywhere(new TextsMeant()),
          everywhere(new FindingDiagnosed()),
          everywhere(new NothingUnused()));

  private RunbookChecker() {}

  /**
   * A rule and where it holds.
   *
   * @param alone whether it holds of blocks and guards by themselves; gates, locks and what follows
   *     a step are only known in a runbook that has them copied in
   */
  private record Applied(Rule rule, boolean alone) {}

  private static Applied everywhere(Rule rule) {
    return new Applied(rule, true);
  }

  private static Applied inRunbooks(Rule rule) {
    return new Applied(rule, false);
  }

  /**
   * What came of a check of one file.
   *
   * @param runbook present if it is a runbook without errors
   * @param problems errors and warnings, in the order of the file
   */
  public record Outcome(Optional<CheckedRunbook> runbook, List<Problem> problems) {
    public Outcome {
      problems = List.copyOf(problems);
    }
  }

  /** Reads and checks one runbook that needs no other file. */
  public static Outcome check(SourceText source, Catalogue catalogue) {
    FilesChecker.Checked checked = FilesChecker.check(List.of(List.of(source)), catalogue);
    return new Outcome(checked.runbooks().values().stream().findFirst(), checked.problems());
  }

  /** Adds all that is wrong with the meaning of a file, whatever it is. */
  static void check(
      Linked linked,
      Catalogue catalogue,
      Optional<TasukiConfiguration> configuration,
      Problems problems) {
    Subject subject = new Subject(linked, catalogue, problems);
    for (Applied applied : RULES) {
      if (applied.alone() || linked.kind() == FileKind.RUNBOOK) {
        applied.rule().check(subject);
      }
    }
    if (linked.kind() == FileKind.RUNBOOK) {
      new DraftReviewed(NamedFiles.of(linked)).check(subject);
    }
    new CalledFilesBound().check(subject);
    configuration.ifPresent(known -> new NamesConfigured(known).check(subject));
    new GitEditsFit(configuration, linked.kind() == FileKind.RUNBOOK).check(subject);
    configuration.ifPresent(known -> new RunnersAllow(known, NamedFiles.of(linked)).check(subject));
  }

  /** Adds the gates and forms of a runbook that nobody can answer under this configuration. */
  static void checkPeople(
      Linked linked,
      boolean shipped,
      Catalogue catalogue,
      TasukiConfiguration configuration,
      Problems problems) {
    Subject subject = new Subject(linked, catalogue, problems);
    new GatesPassable(configuration, shipped).check(subject);
    new FormsAnswerable(configuration).check(subject);
  }
}
