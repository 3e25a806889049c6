package dev.tasuki.workflows.lock;

import dev.tasuki.protocol.lock.LockUpdate;
import io.temporal.workflow.QueryMethod;
import io.temporal.workflow.SignalMethod;
import io.temporal.workflow.Workflow;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;
import java.util.ArrayList;
import java.util.List;

/** A run as far as a lock knows it: it hears what the lock says, and stays until it is ended. */
@WorkflowInterface
public interface Asker {
  @WorkflowMethod(name = "asker")
  void run();

  @SignalMethod(name = LockWorkflow.NEWS)
  void told(LockUpdate update);

  @QueryMethod(name = "heard")
  List<String> heard();

  /** Writes down what it hears. */
  final class Listening implements Asker {
    private final List<String> heard = new ArrayList<>();

    @Override
    public void run() {
      Workflow.await(() -> false);
    }

    @Override
    public void told(LockUpdate update) {
      String place = update.place() == 0 ? "" : " " + update.place();
      heard.add(update.word() + place + update.holder().map(h -> " of " + h).orElse(""));
    }

    @Override
    public List<String> heard() {
      return heard;
    }
  }
}
