package dev.tasuki.workflows.memory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.protocol.activity.ActivityNames;
import dev.tasuki.protocol.notice.Notice;
import dev.tasuki.protocol.notice.NoticeRequest;
import dev.tasuki.protocol.notice.NoticeTold;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.run.InProcessTemporal;
import dev.tasuki.workflows.run.TestStubs;
import io.temporal.activity.ActivityInterface;
import io.temporal.activity.ActivityMethod;
import io.temporal.client.WorkflowStub;
import io.temporal.testing.TestWorkflowEnvironment;
import java.time.Duration;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class RememberingTest {
  private static final Duration DAY = Duration.ofDays(1);
  private static final Notice ALERT =
      new Notice(
          Notice.Kind.ALERT,
          "KubeNodeNotReady",
          "node-replace",
          Optional.of(RunbookError.PARAMETER_INVALID),
          Text.literal("the alert has no label \"node\""),
          "/runbook start node-replace");

  @AutoClose private final TestWorkflowEnvironment temporal = InProcessTemporal.create();
  private final Channel channel = new Channel();

  /** What users are told. */
  @ActivityInterface
  public interface Telling {
    @ActivityMethod(name = ActivityNames.NOTICE)
    NoticeTold tell(NoticeRequest notice);
  }

  /** Records what users are told. */
  public static final class Channel implements Telling {
    private final Queue<Notice> told = new ConcurrentLinkedQueue<>();

    @Override
    public NoticeTold tell(NoticeRequest notice) {
      told.add(notice.notice());
      return new NoticeTold("1");
    }
  }

  @BeforeEach
  void begin() {
    var worker = temporal.newWorker("tasuki");
    worker.registerWorkflowImplementationTypes(NoticeMemory.class);
    worker.registerActivitiesImplementations(channel);
    temporal.start();
  }

  private WorkflowStub alert() {
    WorkflowStub stub =
        TestStubs.of(temporal, MemoryWorkflow.TYPE, MemoryWorkflow.idOf("x"), "tasuki");
    var _ =
        stub.signalWithStart(
            MemoryWorkflow.AGAIN,
            new Object[] {},
            new Object[] {new Remembered(DAY, Optional.of(ALERT))});
    return stub;
  }

  @Test
  void peopleAreToldOnceForAsLongAsTheAlertComesAgain() {
    for (int i = 0; i < 10; i++) {
      alert();
      temporal.sleep(Duration.ofHours(20));
    }
    assertThat(channel.told).containsExactly(ALERT);
  }

  @Test
  void afterAQuietDayItIsForgottenAndPeopleAreToldAnew() {
    alert().getResult(Void.class);
    alert().getResult(Void.class);
    assertThat(channel.told).containsExactly(ALERT, ALERT);
  }
}
