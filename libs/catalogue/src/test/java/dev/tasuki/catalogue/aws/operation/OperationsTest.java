package dev.tasuki.catalogue.aws.operation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.Choice;
import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.catalogue.ContractSchema.Input;
import dev.tasuki.catalogue.ContractSchema.Output;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.aws.CallAws;
import dev.tasuki.values.type.ValueType;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OperationsTest {
  /** Of such as {@code eks ListUpdates}. */
  static Choice choose(String call) {
    String[] name = call.split(" ", -1);
    return CallAws.CONTRACT.choose(new TreeMap<>(Map.of("service", name[0], "operation", name[1])));
  }

  static ContractFacts facts(String call) {
    assertThat(choose(call)).isInstanceOf(ContractFacts.class);
    return (ContractFacts) choose(call);
  }

  /** By dotted path. */
  static Map<String, Input> params(String call) {
    Map<String, Input> all = new TreeMap<>();
    inputs("", facts(call).schema().input("params").orElseThrow().fields(), all);
    return all;
  }

  /** By dotted path. */
  static Map<String, Output> answer(String call) {
    Map<String, Output> all = new TreeMap<>();
    outputs("", facts(call).schema().outputs(), all);
    return all;
  }

  private static void inputs(String above, List<Input> fields, Map<String, Input> all) {
    for (Input field : fields) {
      all.put(above + field.name(), field);
      inputs(above + field.name() + ".", field.fields(), all);
    }
  }

  private static void outputs(String above, List<Output> fields, Map<String, Output> all) {
    for (Output field : fields) {
      all.put(above + field.name(), field);
      outputs(above + field.name() + ".", field.fields(), all);
    }
  }

  private static void everyCall(BiConsumer<AwsService, AwsOperation> check) {
    for (String name : AwsServices.names()) {
      AwsService service = AwsServices.of(name);
      service.operationNames().stream()
          .filter(operation -> service.row(operation).refused().isEmpty())
          .forEach(operation -> check.accept(service, service.operation(operation)));
    }
  }

  /** The members of a shape and of all below it, by {@code Shape.member}. */
  static Map<String, AwsShape.Member> below(AwsService service, String shape, Set<String> seen) {
    Map<String, AwsShape.Member> all = new TreeMap<>();
    if (seen.add(shape)) {
      for (AwsShape.Member member : service.shape(shape).members()) {
        all.put(shape + "." + member.name(), member);
        all.putAll(below(service, member.shape(), seen));
      }
    }
    return all;
  }

  @Test
  void everyOperationHasBoundedTypesAndNoSecretParameterEscapesThem() {
    List<String> calls = new ArrayList<>();
    List<String> unchecked = new ArrayList<>();
    everyCall((service, operation) -> {
      String call = service.name() + " " + operation.name();
      calls.add(call);
      assertThat(answer(call)).as(call).containsKey("requestIds").hasSizeLessThan(610);
      List<String> typed =
          params(call).values().stream()
              .filter(field -> !field.type().word().endsWith("anything"))
              .map(Input::name)
              .toList();
      below(service, operation.input(), new HashSet<>()).values().stream()
          .filter(member -> member.secret() && !typed.contains(member.name()))
          .forEach(member -> unchecked.add(call + " " + member.name()));
    });
    assertThat(calls).hasSizeGreaterThan(6_000);
    assertThat(unchecked).isEmpty();
  }

  @Test
  void whatAnswersCredentialsIsRefusedAndNoPageHangsOnASecret() {
    Set<String> credentials =
        Set.of(
            "secretAccessKey",
            "sessionToken",
            "secretString",
            "plaintext",
            "keyMaterial",
            "authorizationToken");
    List<String> wrong = new ArrayList<>();
    everyCall((service, operation) -> {
      List<String> paging =
          operation.paging().stream()
              .flatMap(
                  pages -> Stream.concat(pages.outputTokens().stream(), pages.results().stream()))
              .toList();
      below(service, operation.output(), new HashSet<>())
          .forEach((name, member) -> {
            boolean pages =
                name.startsWith(operation.output() + ".") && paging.contains(member.name());
            if (credentials.contains(member.name()) || (member.secret() && pages)) {
              wrong.add(service.name() + " " + operation.name() + " " + name);
            }
          });
    });
    assertThat(wrong).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "ecs ListTasks, READ, SAFE",
    "s3 ListObjectsV2, READ, SAFE",
    "apigateway GetStage, READ, SAFE",
    "ecs RunTask, DANGEROUS, ASK",
    // AWS gives the first two the level Read, and the third is named like a read.
    "config DeliverConfigSnapshot, DANGEROUS, ASK",
    "timestream-query Query, DANGEROUS, ASK",
    "stepfunctions GetActivityTask, DANGEROUS, ASK"
  })
  void withoutARowOnlyWhatSurelyReadsIsARead(String call, Risk risk, Repeat repeat) {
    assertThat(facts(call).risk()).isEqualTo(risk);
    assertThat(facts(call).repeat()).isEqualTo(repeat);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "secretsmanager GetSecretValue",
        "sts AssumeRole",
        "ec2 GetPasswordData",
        "ecr GetDownloadUrlForLayer",
        "s3 GetObject"
      })
  void secretsAccessAndStreamsAreRefused(String call) {
    assertThat(choose(call))
        .isInstanceOfSatisfying(
            Choice.Unknown.class, unknown -> assertThat(unknown.refusal()).isPresent());
  }

  @ParameterizedTest
  @CsvSource({
    "lambda GetFunction, configuration.environment., variables, error",
    "lambda GetFunction, code., location, imageUri",
    "ec2 DescribeInstanceAttribute, '', userData, instanceType",
    "ecs DescribeTaskDefinition, taskDefinition.containerDefinitions.environment., value, name",
    "ssm GetParameter, parameter., value, version",
    "apigateway GetApiKeys, items., value, id",
    "directconnect DescribeVirtualInterfaces, virtualInterfaces., authKey, vlan",
    "cognito-idp DescribeUserPoolClient, userPoolClient., clientSecret, clientId"
  })
  void anAnswerLacksItsSecrets(String call, String record, String secret, String beside) {
    assertThat(answer(call).keySet()).contains(record + beside).doesNotContain(record + secret);
  }

  @Test
  void whatOnlyBotocoreHasIsUnknown() {
    assertThat(choose("eks CancelUpdate")).isInstanceOf(Choice.Unknown.class);
    assertThat(params("docdb CreateDBCluster").keySet())
        .contains("engine")
        .doesNotContain("copyTagsToSnapshot");
  }

  @Test
  void tokensAndRehearsalsAreNotForRunbooks() {
    assertThat(params("ec2 RunInstances").keySet()).doesNotContain("clientToken", "dryRun");
    assertThat(params("athena StopQueryExecution")).containsKey("queryExecutionId");
  }

  @Test
  void aWaiterIsOneOfThoseOfItsOperation() {
    assertThat(facts("eks DescribeCluster").schema().input("waiter").orElseThrow().words())
        .containsExactly("ClusterActive", "ClusterDeleted");
    assertThat(facts("eks ListClusters").schema().input("waiter")).isEmpty();
  }

  @Test
  void aShapeInsideOfItselfIsAnything() {
    assertThat(params("ce GetCostAndUsage"))
        .containsKey("filter.dimensions.key")
        .hasEntrySatisfying(
            "filter.not", not -> assertThat(not.type()).isEqualTo(new ValueType.Dyn()));
  }

  @Test
  void actionsOfPoliciesAreNamedAsIamNamesThem() {
    assertThat(AwsServices.of("s3").operation("ListObjectsV2").iam())
        .containsExactly(AwsServices.iamAction("s3:ListBucket").orElseThrow());
    assertThat(AwsServices.iamAction("states:RedriveExecution").orElseThrow().access())
        .hasValue("Write");
    assertThat(AwsServices.iamAction("the operation")).isEmpty();
  }
}
