package dev.tasuki.workflows.history;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.tasuki.values.json.Json;
import io.temporal.api.common.v1.Payload;
import io.temporal.common.converter.DataConverterException;
import io.temporal.common.interceptors.Header;
import io.temporal.common.interceptors.WorkerInterceptorBase;
import io.temporal.common.interceptors.WorkflowClientCallsInterceptor;
import io.temporal.common.interceptors.WorkflowClientCallsInterceptorBase;
import io.temporal.common.interceptors.WorkflowClientInterceptor;
import io.temporal.common.interceptors.WorkflowClientInterceptorBase;
import io.temporal.common.interceptors.WorkflowInboundCallsInterceptor;
import io.temporal.common.interceptors.WorkflowInboundCallsInterceptorBase;
import io.temporal.common.interceptors.WorkflowOutboundCallsInterceptor;
import io.temporal.common.interceptors.WorkflowOutboundCallsInterceptorBase;
import io.temporal.workflow.Workflow;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates signals. A data converter does not see a signal's name, and some signals have no
 * payload, so each signal carries an authenticated header with its name, an id and its arguments.
 * The workflow receives the header's content, at most once.
 */
final class SignalProofs extends WorkerInterceptorBase {
  private static final String HEADER = "tasuki-signal";
  private static final String SIGNAL = "signal ";

  private final PayloadProofs proofs;

  SignalProofs(PayloadProofs proofs) {
    this.proofs = proofs;
  }

  private Header proven(
      Header header, String workflow, String name, Object @Nullable [] arguments) {
    List<String> texts =
        Stream.ofNullable(arguments).flatMap(Arrays::stream).map(Json::stored).toList();
    Map<String, Payload> values = new TreeMap<>(header.getValues());
    // Workflow.randomUUID would shift the ids of activities in histories that are there.
    values.put(
        HEADER,
        proofs
            .writer(workflow, SIGNAL + name, UUID.randomUUID().toString())
            .toPayload(texts)
            .orElseThrow());
    return new Header(values);
  }

  /** For what starters and activities send. */
  WorkflowClientInterceptor ofClients() {
    return new WorkflowClientInterceptorBase() {
      @Override
      public WorkflowClientCallsInterceptor workflowClientCallsInterceptor(
          WorkflowClientCallsInterceptor next) {
        return new FromClient(next);
      }
    };
  }

  @Override
  public WorkflowInboundCallsInterceptor interceptWorkflow(WorkflowInboundCallsInterceptor next) {
    return new ToWorkflow(next);
  }

  private final class FromClient extends WorkflowClientCallsInterceptorBase {
    FromClient(WorkflowClientCallsInterceptor next) {
      super(next);
    }

    @Override
    public WorkflowSignalOutput signal(WorkflowSignalInput in) {
      Header header =
          proven(
              in.getHeader(),
              in.getWorkflowExecution().getWorkflowId(),
              in.getSignalName(),
              in.getArguments());
      return super.signal(
          new WorkflowSignalInput(
              in.getWorkflowExecution(), in.getSignalName(), header, in.getArguments()));
    }

    /** Temporal gives the signal the header of the start. */
    @Override
    public WorkflowSignalWithStartOutput signalWithStart(WorkflowSignalWithStartInput in) {
      WorkflowStartInput start = in.getWorkflowStartInput();
      Header header =
          proven(
              start.getHeader(),
              start.getWorkflowId(),
              in.getSignalName(),
              in.getSignalArguments());
      start =
          new WorkflowStartInput(
              start.getWorkflowId(),
              start.getWorkflowType(),
              header,
              start.getArguments(),
              start.getOptions());
      return super.signalWithStart(
          new WorkflowSignalWithStartInput(start, in.getSignalName(), in.getSignalArguments()));
    }
  }

  private final class FromWorkflow extends WorkflowOutboundCallsInterceptorBase {
    private final Map<String, Type[]> handlers;

    FromWorkflow(WorkflowOutboundCallsInterceptor next, Map<String, Type[]> handlers) {
      super(next);
      this.handlers = handlers;
    }

    @Override
    public SignalExternalOutput signalExternalWorkflow(SignalExternalInput in) {
      Header header =
          proven(
              in.getHeader(), in.getExecution().getWorkflowId(), in.getSignalName(), in.getArgs());
      return super.signalExternalWorkflow(
          new SignalExternalInput(in.getExecution(), in.getSignalName(), header, in.getArgs()));
    }

    @Override
    public void registerSignalHandlers(RegisterSignalHandlersInput in) {
      in.getRequests().forEach(one -> handlers.put(one.getSignalType(), one.getGenericArgTypes()));
      super.registerSignalHandlers(in);
    }
  }

  private final class ToWorkflow extends WorkflowInboundCallsInterceptorBase {
    private final Map<String, Type[]> handlers = new TreeMap<>();
    private final Set<String> heard = new TreeSet<>();

    ToWorkflow(WorkflowInboundCallsInterceptor next) {
      super(next);
    }

    @Override
    public void init(WorkflowOutboundCallsInterceptor outbound) {
      super.init(new FromWorkflow(outbound, handlers));
    }

    @Override
    public void handleSignal(SignalInput in) {
      String workflow = Workflow.getInfo().getWorkflowId();
      String use = SIGNAL + in.getSignalName();
      Payload proof = in.getHeader().getValues().getOrDefault(HEADER, Payload.getDefaultInstance());
      Predicate<ProofLabel> first =
          label ->
              label.isFor(workflow, use)
                  && WorkflowData.ofThisExecution(label)
                  && heard.add(label.call());
      if (!proofs.keys().requiredAt(proofs.now())) {
        proofs.label(proof).ifPresent(label -> heard.add(label.call()));
        super.handleSignal(in);
      } else if (proofs.counts(proof, proofs.now(), first)) {
        super.handleSignal(
            new SignalInput(
                in.getSignalName(),
                arguments(proof, in.getSignalName()),
                in.getEventId(),
                in.getHeader()));
      } else {
        var _ = proofs.refuse(workflow, use);
      }
    }

    private Object[] arguments(Payload proof, String signal) {
      String[] texts = proofs.reader(_ -> {}).fromPayload(proof, String[].class, String[].class);
      Type[] types = Objects.requireNonNull(handlers.get(signal), signal);
      Object[] arguments = new Object[types.length];
      try {
        for (int i = 0; i < Math.min(types.length, texts.length); i++) {
          arguments[i] = Json.mapper().readValue(texts[i], Json.mapper().constructType(types[i]));
        }
      } catch (JsonProcessingException e) {
        throw new DataConverterException(e);
      }
      return arguments;
    }
  }
}
