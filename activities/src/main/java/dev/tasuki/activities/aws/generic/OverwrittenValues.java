package dev.tasuki.activities.aws.generic;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.activities.handler.LaterEdits;
import dev.tasuki.catalogue.answer.AwsAnswers;
import dev.tasuki.catalogue.answer.CredentialMasking;
import dev.tasuki.catalogue.aws.operation.AwsService;
import dev.tasuki.catalogue.aws.operation.AwsServices;
import dev.tasuki.catalogue.aws.operation.ComparedParameters;
import dev.tasuki.catalogue.aws.operation.PresentRead;
import dev.tasuki.catalogue.aws.operation.ReviewedRow;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The present value of each parameter that the undo of a timed change sets. */
final class OverwrittenValues {
  /** A longer value is kept as its digest. */
  private static final int LONGEST = 80;

  private final SortedMap<String, Value> values = new TreeMap<>();

  private record Value(JsonNode now, JsonNode then) {
    String kept() {
      String text = now.isMissingNode() ? "-" : PresentValues.text(now);
      return text.length() > LONGEST ? Json.digestOfText(text) : text;
    }
  }

  private OverwrittenValues() {}

  /** Absent if AWS does not show them all. A read that fails throws. */
  static Optional<OverwrittenValues> read(AwsCall call, RowReads reads) {
    AwsService service = AwsServices.of(call.service());
    Optional<List<String>> names =
        ComparedParameters.of(service, call.operation(), call.params().keySet());
    OverwrittenValues found = new OverwrittenValues();
    if (names.isEmpty() || names.get().isEmpty()) {
      return names.map(_ -> found);
    }
    ReviewedRow.RowRead read = PresentRead.of(service, call.operation()).orElseThrow();
    ObjectNode answer = Json.mapper().valueToTree(reads.answer(read).fields());
    AwsAnswers.show(call.service(), read.operation(), answer);
    call.params()
        .forEach((name, then) -> {
          if (names.get().contains(name)) {
            JsonNode now = PresentValues.field(answer, name).orElse(MissingNode.getInstance());
            found.add(name, now, PresentValues.tree(then));
          }
        });
    return Optional.of(found).filter(OverwrittenValues::areShown);
  }

  private void add(String path, JsonNode now, JsonNode then) {
    if (now.isObject() && then.isObject()) {
      then.forEachEntry((name, value) -> add(path + "." + name, now.path(name), value));
    } else {
      values.put(path, new Value(now, then));
    }
  }

  /** AWS leaves out a value that is not set. If all are missing, this may be the wrong resource. */
  private boolean areShown() {
    return values.values().stream().anyMatch(it -> !it.now().isMissingNode())
        && values.values().stream()
            .noneMatch(it -> CredentialMasking.isMarked(it.now().toString()));
  }

  Map<String, String> kept() {
    Map<String, String> kept = new TreeMap<>();
    values.forEach((path, value) -> kept.put(path, value.kept()));
    return kept;
  }

  /** Throws if a value is neither as the change has left it, nor as the undo would set it. */
  static void check(AwsCall undo, RowReads reads, Map<?, ?> left) {
    SortedMap<String, Value> present = read(undo, reads).orElseGet(OverwrittenValues::new).values;
    List<Text> edits = new ArrayList<>();
    left.forEach((path, before) -> {
      Value value = present.get(path.toString());
      if (value == null) {
        edits.add(LaterEdits.edit(path.toString(), before.toString(), "-"));
      } else if (!value.kept().equals(before) && !PresentValues.same(value.now(), value.then())) {
        edits.add(LaterEdits.edit(path.toString(), before.toString(), value.kept()));
      }
    });
    LaterEdits.refuse(edits);
  }
}
