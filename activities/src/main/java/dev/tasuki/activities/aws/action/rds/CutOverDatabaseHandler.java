package dev.tasuki.activities.aws.action.rds;

import dev.tasuki.activities.aws.action.AwsHandler;
import dev.tasuki.activities.aws.action.AwsStep;
import dev.tasuki.activities.aws.action.AwsSteps;
import dev.tasuki.activities.aws.call.AwsAnswer;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.catalogue.aws.procedure.CutOverDatabase;
import dev.tasuki.catalogue.aws.procedure.CutOverDatabase.Input;
import dev.tasuki.catalogue.aws.procedure.CutOverDatabase.Output;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;

/** Renames a database out of the way, then its replacement into its place. */
public final class CutOverDatabaseHandler extends AwsHandler<Input, Output> {
  public CutOverDatabaseHandler(AwsSteps steps) {
    super(steps);
  }

  @Override
  protected Prepared<Output> prepare(Input input, AwsStep step) {
    DatabaseKind kind = DatabaseKind.of(input.kind());
    List<String> names = List.of(input.name(), input.replacement(), input.retired());
    if (Set.copyOf(names).size() < names.size()) {
      throw new RunbookException(RunbookError.INPUT_INVALID, Text.of("cutover.same-names"));
    }
    // A renaming that is under way, of a lost attempt or of the step that is undone, ends first.
    SortedMap<String, AwsAnswer> found =
        step.await(
            input.name(),
            input.within(),
            () ->
                Optional.of(kind.find(step, names))
                    .filter(all -> all.values().stream().allMatch(one -> settled(input, one))));
    found.values().forEach(kind::refuseMember);
    boolean retire = !found.containsKey(input.retired());
    boolean promote = found.containsKey(input.replacement());
    AwsAnswer outgoing = found.get(retire ? input.name() : input.retired());
    AwsAnswer incoming = found.get(promote ? input.replacement() : input.name());
    if (found.size() != 2 || outgoing == null || incoming == null) {
      throw new RunbookException(
          RunbookError.TARGET_INVALID,
          Text.of(
              "cutover.databases",
              input.name(),
              input.replacement(),
              input.retired(),
              found.keySet()));
    }
    List<Text> effects = new ArrayList<>();
    if (retire) {
      if (!kind.available(incoming)) {
        throw new RunbookException(
            RunbookError.TARGET_INVALID,
            Text.of("cutover.unavailable", input.replacement(), kind.status(incoming)));
      }
      step.plan(kind.rename(input.name(), input.retired()));
      effects.addAll(effects(outgoing, input.name(), input.retired()));
    }
    if (promote) {
      step.plan(kind.rename(input.replacement(), input.name()));
      effects.addAll(effects(incoming, input.replacement(), input.name()));
    }
    effects.addAll(leftBehind(input, outgoing, incoming));
    effects.add(promote ? Text.of("database.downtime") : AwsStep.already(input.name()));
    return Prepared.inSteps(
        Map.of(
            CutOverDatabase.OUTGOING,
            kind.resourceId(outgoing),
            CutOverDatabase.INCOMING,
            kind.resourceId(incoming)),
        () -> effects,
        () -> {
          // If a limit refused only the second renaming, no database would have the name.
          step.rehearse();
          if (retire) {
            step.change(kind.rename(input.name(), input.retired()));
            awaitName(input, step, input.retired(), outgoing);
          }
          if (promote) {
            step.change(kind.rename(input.replacement(), input.name()));
            awaitName(input, step, input.name(), incoming);
          }
          return step.outcome(
              new Output(
                  step.sent(),
                  kind.endpoint(kind.awaitAvailable(step, input.name(), input.within()))));
        });
  }

  /** What is bound to the resource id, and so does not follow the name. */
  private static List<Text> leftBehind(Input input, AwsAnswer outgoing, AwsAnswer incoming) {
    DatabaseKind kind = DatabaseKind.of(input.kind());
    List<Text> effects = new ArrayList<>();
    String secret = DatabaseSettings.managedSecret(outgoing);
    if (!secret.isEmpty()) {
      effects.add(Text.of("cutover.secret-stays", secret, input.retired()));
    }
    if (DatabaseSettings.hasIamLogins(outgoing)) {
      effects.add(
          Text.of("cutover.iam-logins", kind.resourceId(incoming), kind.resourceId(outgoing)));
    }
    return effects;
  }

  private static void awaitName(Input input, AwsStep step, String name, AwsAnswer database) {
    DatabaseKind kind = DatabaseKind.of(input.kind());
    step.await(
        name,
        input.within(),
        () ->
            kind.find(step, name)
                .filter(one ->
                    kind.resourceId(one).equals(kind.resourceId(database))
                        && !renaming(kind, one)));
  }

  /**
   * A renamed database reboots, and cannot be renamed again meanwhile. The retired database needs
   * no further rename, so its reboot is ignored.
   */
  private static boolean settled(Input input, AwsAnswer database) {
    DatabaseKind kind = DatabaseKind.of(input.kind());
    boolean retired = database.text(kind.identifier()).equals(input.retired());
    return !renaming(kind, database) && (retired || !kind.status(database).equals("rebooting"));
  }

  private static boolean renaming(DatabaseKind kind, AwsAnswer database) {
    return kind.status(database).equals("renaming")
        || database.find("pendingModifiedValues." + kind.identifier()).isPresent();
  }

  private static List<Text> effects(AwsAnswer database, String from, String to) {
    return Stream.concat(
            Stream.of(Text.of("database.renamed", from, to)),
            database.items("pendingModifiedValues").stream()
                .flatMap(pending -> pending.fields().keySet().stream())
                .map(setting -> Text.of("database.pending", setting, from)))
        .toList();
  }
}
