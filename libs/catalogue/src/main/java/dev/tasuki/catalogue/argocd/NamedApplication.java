package dev.tasuki.catalogue.argocd;

/** The inputs of an action that changes one Application. */
public interface NamedApplication {
  String namespace();

  String application();
}
