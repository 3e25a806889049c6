/** The contracts of actions on nodes: cordon, drain, taint and logs. */
@NullMarked
package dev.tasuki.catalogue.kubernetes.node;

import org.jspecify.annotations.NullMarked;
