package dev.tasuki.sandbox.aws;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.sandbox.aws.wire.IncomingRequest;
import dev.tasuki.sandbox.aws.wire.WireCall;
import dev.tasuki.sandbox.aws.wire.WireModels;
import dev.tasuki.sandbox.aws.wire.WireOperation;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WireCallTest {
  /** Each has the method and path of another operation, which is taken. */
  private static final Set<String> TWINS =
      Set.of(
          "s3:GetBucketLifecycle",
          "s3:PutBucketLifecycle",
          "s3:GetBucketNotification",
          "s3:PutBucketNotification");

  private final WireModels models = FakeAwsSetup.models();

  @ParameterizedTest
  @ValueSource(strings = {"ec2", "rds", "sns", "dynamodb", "eks", "apigateway", "s3", "route53"})
  void eachOperationIsRecognisedWithAllItsParametersAndItsAnswerIsReadBack(String service) {
    assertThat(models.namesBeside(service)).hasSizeGreaterThan(30);
    models.namesBeside(service).stream()
        .filter(name -> !TWINS.contains(name) && !name.equals("s3:SelectObjectContent"))
        .forEach(name -> {
          WireOperation operation = models.operation(name).orElseThrow();
          WireCall call =
              WireCall.of(operation, operation.input().madeUp(), FakeAws.ACCOUNT, "eu-west-1");
          assertThat(new IncomingRequest(models, call.request()).call(FakeAws.ACCOUNT))
              .contains(call);
          assertThat(call.members(call.answer(operation.output().madeUp())))
              .isEqualTo(operation.output().madeUp());
        });
  }
}
