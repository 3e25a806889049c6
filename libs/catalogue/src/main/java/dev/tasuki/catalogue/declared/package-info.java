/**
 * Contracts that are data: those of plug-ins and of a team's own workflows. Start at {@link
 * dev.tasuki.catalogue.declared.DeclaredAction}.
 */
@NullMarked
package dev.tasuki.catalogue.declared;

import org.jspecify.annotations.NullMarked;
