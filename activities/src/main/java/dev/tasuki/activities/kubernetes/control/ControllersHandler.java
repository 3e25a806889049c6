package dev.tasuki.activities.kubernetes.control;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.catalogue.gitops.FindControllers;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Optional;
import java.util.stream.Stream;

/** Tells a runbook who else controls a field. */
public record ControllersHandler(KubernetesClients clients)
    implements ReadingHandler<FindControllers.Input, FindControllers.Output> {
  @Override
  public FindControllers.Output read(FindControllers.Input input, Attempt attempt) {
    KubernetesClient client = clients.reading(attempt.call());
    ControllerSearch controllers =
        new ControllerSearch(clients, attempt.call(), input.argoNamespace());
    Control control =
        controllers.of(
            NamedObject.read(
                client, input.apiVersion(), input.kind(), input.namespace(), input.name()),
            input.field());
    Optional<Controller> first = control.chain().stream().findFirst();
    Optional<Control> againstPause =
        first
            .filter(one -> one.kind().equals(Controller.APPLICATION))
            .flatMap(one -> controllers.againstPause(one.object()));
    return new FindControllers.Output(
        control.reverts(),
        first.map(one -> one.tool().word()).orElse(""),
        first.map(Controller::kind).orElse(""),
        first.map(Controller::namespace).orElse(""),
        first.map(Controller::name).orElse(""),
        control.chain().stream().map(Controller::shown).toList(),
        first.filter(one -> one.kind().equals(Controller.APPLICATION) && one.isRead()).isPresent()
            && againstPause.isEmpty(),
        Text.join(
            " ",
            Stream.concat(control.notice().stream(), againstPause.map(Control::whyNoPause).stream())
                .toList()));
  }
}
