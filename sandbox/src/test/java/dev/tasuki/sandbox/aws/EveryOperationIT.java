package dev.tasuki.sandbox.aws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.aws.call.AwsAccess.AwsGrant;
import dev.tasuki.activities.aws.call.AwsAnswer;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.activities.aws.sdk.SdkCalls;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.catalogue.aws.CallAws;
import dev.tasuki.catalogue.aws.operation.AwsOperation;
import dev.tasuki.catalogue.aws.operation.AwsService;
import dev.tasuki.catalogue.aws.operation.AwsServices;
import dev.tasuki.catalogue.aws.operation.AwsShape;
import dev.tasuki.catalogue.aws.operation.AwsShape.Member;
import dev.tasuki.catalogue.value.AnswerCompletion;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ShortText;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;

/**
 * Three descriptions of each operation agree: the catalogue's makes the parameters, the SDK's sends
 * them, and botocore's, in the fake, reads them and answers. The sample is a few services with
 * different protocols; the long suite walks all.
 */
@Tag(LongSuite.AWS)
final class EveryOperationIT {
  private static final List<String> SAMPLE =
      List.of("sts", "budgets", "kinesis", "eks", "s3", "arc-region-switch");

  /** Below this, only what is required is given: some shapes have millions of paths. */
  private static final int DEPTH = 5;

  /** The checksums that the SDK verifies, of what this test sends. */
  private static final String SENT =
      "MD5OfMessageBody: 1a79a4d60de6718e8e5b326e338ae533, MD5OfMessageAttributes: f473a8b7652ecd601a939638db727a34";

  /** What the fake cannot make up: checksums, and a token of a page that nothing follows. */
  private static final Map<String, String> GIVEN =
      Map.of(
          "s3:ListObjects",
          "{ NextMarker: text }",
          "sqs:SendMessage",
          "{ " + SENT + " }",
          "sqs:SendMessageBatch",
          "{ Successful: [{ Id: example, " + SENT + " }] }",
          "sqs:ReceiveMessage",
          "{ Messages: [{ MD5OfBody: 1cb251ec0d568de6a929b520c4aed8d1, MD5OfMessageAttributes: af9f4e2fef26d93bb9280986cebce944 }] }");

  @AutoClose private static final FakeAws AWS = FakeAwsSetup.alone();
  private static final AtomicInteger WALKED = new AtomicInteger();

  /** Each request is of another account, so that none waits for its turn. */
  @AutoClose
  private static final SdkCalls CALLS =
      new SdkCalls((_, _, _, _) ->
          new AwsGrant(
              "a" + WALKED.incrementAndGet(),
              "us-east-1",
              Optional.of(URI.create(AWS.url())),
              AwsBasicCredentials.create("AKIATEST", "secret")));

  static List<String> services() {
    return LongSuite.isRunning()
        ? AwsServices.names()
        : List.of(System.getProperty("tasuki.services", String.join(",", SAMPLE)).split(",", -1));
  }

  @AfterAll
  static void count() {
    System.out.println("operations walked: " + WALKED);
  }

  @ParameterizedTest
  @MethodSource("services")
  void eachOperationArrivesWithItsParametersAndIsAnsweredWithAllMembers(String name) {
    AwsService service = AwsServices.of(name);
    List<String> flaws = new ArrayList<>();
    for (String operation : service.operationNames()) {
      try {
        walk(service, service.operation(operation));
      } catch (RuntimeException | AssertionError e) {
        flaws.add(operation + ": " + ShortText.of(e.toString().replaceAll("\\s+", " "), 300));
      }
    }
    assertThat(flaws).isEmpty();
  }

  private static void walk(AwsService service, AwsOperation operation) {
    boolean refused = service.row(operation.name()).refused().isPresent();
    if (operation.streams()) {
      assertThat(refused).isTrue();
      return;
    }
    AWS.reset();
    AWS.answerEverything();
    String name = service.name() + ":" + operation.name();
    if (GIVEN.containsKey(name)) {
      AWS.play(
          "answers: [{ operation: %s, fill: true, answer: %s }]".formatted(name, GIVEN.get(name)));
    }
    Map<String, Object> params = structure(service, operation.input(), 0);
    AwsAnswer answer =
        CALLS.read(
            new OneRequest(),
            AwsCall.of(service.name(), operation.name(), params).within(Duration.ofMinutes(1)));

    assertThat(AWS.requests()).extracting(AwsRequest::action).containsExactly(operation.name());
    assertThat(leaves(AWS.requests().getFirst().parameters()))
        .as("values that arrived")
        .isGreaterThanOrEqualTo(leaves(Json.mapper().valueToTree(params)));
    assertThat(answer.requestId()).as("request id").isNotEmpty();
    List<String> missing = new ArrayList<>();
    findMissing(service, operation.output(), answer.fields(), "", missing);
    operation.paging().ifPresent(paging -> missing.removeAll(paging.outputTokens()));
    assertThat(missing).as("members missing").isEmpty();
    if (!refused) {
      ContractFacts facts =
          CallAws.CONTRACT.facts(
              new TreeMap<>(Map.of("service", service.name(), "operation", operation.name())));
      // The type lacks what is secret.
      assertThat(AnswerCompletion.complete(facts, answer.fields()).flaws())
          .filteredOn(flaw -> !flaw.message().english().contains("has no field"))
          .isEmpty();
    }
  }

  /** A read that succeeds at once needs nothing of its attempt. */
  private record OneRequest() implements Attempt {
    @Override
    public ActionCall call() {
      throw new UnsupportedOperationException();
    }

    @Override
    public void fence() {
      throw new UnsupportedOperationException();
    }

    @Override
    public void progress(Map<String, Object> progress) {}

    @Override
    public Map<String, Object> lastProgress() {
      return Map.of();
    }

    @Override
    public void pause(Duration duration) {}
  }

  private static int leaves(JsonNode node) {
    return node.isContainerNode() ? node.valueStream().mapToInt(EveryOperationIT::leaves).sum() : 1;
  }

  private static void findMissing(
      AwsService service, String name, Object value, String path, List<String> missing) {
    AwsShape shape = service.shape(name);
    if (shape.type() == AwsShape.Type.LIST || shape.type() == AwsShape.Type.MAP) {
      Collection<?> items = value instanceof Map<?, ?> map ? map.values() : (List<?>) value;
      if (items.isEmpty()) {
        missing.add(path + "*");
      }
      items.forEach(item -> findMissing(service, shape.element().shape(), item, path, missing));
      // The fake leaves a structure empty inside itself.
    } else if (value instanceof Map<?, ?> fields && (path.isEmpty() || !fields.isEmpty())) {
      for (Member member : shape.members()) {
        Object field = fields.get(member.name());
        if (field != null) {
          findMissing(service, member.shape(), field, path + member.name() + ".", missing);
        } else if (!shape.union()) {
          missing.add(path + member.name());
        }
      }
    }
  }

  private static Map<String, Object> structure(AwsService service, String name, int depth) {
    AwsShape shape = service.shape(name);
    Map<String, Object> fields = new TreeMap<>();
    shape.members().stream()
        .filter(member -> depth < DEPTH || (member.required() && depth < 2 * DEPTH))
        .filter(member -> !member.name().equals("dryRun"))
        .limit(shape.union() ? 1 : Long.MAX_VALUE)
        .forEach(member -> fields.put(member.name(), example(service, member, depth + 1)));
    return fields;
  }

  private static Object example(AwsService service, Member member, int depth) {
    AwsShape shape = service.shape(member.shape());
    return switch (shape.type()) {
      case STRUCTURE -> structure(service, member.shape(), depth);
      case LIST -> List.of(example(service, shape.element(), depth));
      case MAP ->
          Map.of(
              example(service, shape.members().getFirst(), depth),
              example(service, shape.element(), depth));
      case STRING -> shape.words().isEmpty() ? text(member) : shape.words().getFirst();
      case INTEGER, LONG -> 1;
      case FLOAT, DOUBLE -> 1.5;
      case BOOLEAN -> true;
      case TIMESTAMP -> "2026-11-22T09:00:00Z";
      case BLOB -> "YWJj";
      case DOCUMENT -> Map.of("key", List.of(1, "two"));
    };
  }

  private static String text(Member member) {
    return switch (member.name()) {
      case "amount" -> "1.5";
      case "expires" -> "2026-11-22T09:00:00Z";
      default -> "example";
    };
  }
}
