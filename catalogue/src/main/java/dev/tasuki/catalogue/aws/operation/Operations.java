package dev.tasuki.catalogue.aws.operation;

import dev.tasuki.catalogue.Inverse;
import dev.tasuki.catalogue.Permission;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.catalogue.Timing;
import dev.tasuki.catalogue.Variant;
import dev.tasuki.catalogue.VariantAnswer;
import dev.tasuki.yaml.MappingReader;
import dev.tasuki.yaml.SourceText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The operations that {@code aws.call} knows: the rows of {@code reviewed.yaml}. */
public final class Operations {
  /**
   * How long AWS surely remembers a client token. Most services do not say; EC2, which does, says a
   * day.
   */
  public static final Duration TOKEN = Duration.ofMinutes(30);

  private Operations() {}

  /** A class of its own, so that the file is read when it is first needed. */
  private static final class ReviewedTable {
    static final List<Variant> ROWS = read(OperationFiles.shipped("reviewed.yaml"));
  }

  public static List<Variant> all() {
    return ReviewedTable.ROWS;
  }

  static List<Variant> read(SourceText table) {
    return OperationFiles.rows(table, Operations::row);
  }

  private static Variant row(String key, MappingReader row) {
    String[] name = key.split(" ", 2);
    Variant plain = call(name[0], name[1]);
    Variant call = row.text("summary").map(plain::summary).orElse(plain);
    row.require("risk");
    Risk risk = row.word("risk", OperationFiles.words(Risk.values())).orElse(Risk.IRREVERSIBLE);
    if (!risk.changes()) {
      return call.onlyReads();
    }
    row.require("repeat");
    Repeat repeat = row.word("repeat", OperationFiles.words(Repeat.values())).orElse(Repeat.ASK);
    Timing timing = Timing.ofChange(TargetKind.ACCOUNT);
    List<String> facts = new ArrayList<>(List.of("account"));
    facts.addAll(OperationFiles.texts(row, "facts"));
    return call.risk(risk)
        .repeat(repeat)
        .timing(repeat == Repeat.TOKEN ? timing.remembering(TOKEN) : timing)
        .inverse(inverse(name[0], row))
        .approvalRestsOn(facts.toArray(String[]::new));
  }

  private static Variant call(String service, String operation) {
    String type = "aws." + service + "." + operation;
    return Variant.when("service", service)
        .and("operation", operation)
        .typed(
            () -> OperationFields.of(service, operation).takes().get(),
            () ->
                new VariantAnswer.OfParts(
                    type, OperationFields.of(service, operation).answers().get()))
        .permissions(new Permission.Iam(AwsNames.inPolicies(service) + ":" + operation))
        .manual(
            "aws %s %s --cli-input-json PARAMS --region ${input.region}"
                .formatted(service, AwsNames.option(operation)));
  }

  private static Inverse inverse(String service, MappingReader row) {
    return row.mapping("undo")
        .map(undo -> undo(service, undo))
        .or(() -> row.text("no-undo").map(Inverse.NotNeeded::new))
        .orElse(new Inverse.Unknown());
  }

  private static Inverse undo(String service, MappingReader undo) {
    List<String> inputs = new ArrayList<>(List.of("region"));
    undo.texts("with").forEach(param -> inputs.add("params." + param.text()));
    Inverse.ByAction inverse =
        Inverse.ByAction.of("aws.call", inputs.toArray(String[]::new))
            .setting("service", service)
            .setting("operation", undo.requireText("by").orElse(""));
    boolean asked = undo.bool("asked").orElse(false);
    undo.done();
    return asked ? inverse.askedFor() : inverse;
  }
}
