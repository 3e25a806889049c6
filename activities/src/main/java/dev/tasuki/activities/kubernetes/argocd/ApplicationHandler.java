package dev.tasuki.activities.kubernetes.argocd;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.object.ObjectHandler;
import dev.tasuki.activities.kubernetes.object.OneObject;
import dev.tasuki.catalogue.argocd.NamedApplication;

/** Changes one Application, in the run's target or in its management cluster. */
interface ApplicationHandler<I extends Record & NamedApplication, O> extends ObjectHandler<I, O> {
  KubernetesClients clients();

  Prepared<O> prepare(I input, Attempt attempt, OneObject place);

  default OneObject place(I input, Attempt attempt) {
    return ArgoApplication.place(clients(), attempt, input.namespace(), input.application());
  }

  @Override
  default Prepared<O> prepare(I input, Attempt attempt) {
    OneObject place = place(input, attempt);
    return place.located(prepare(input, attempt, place));
  }
}
