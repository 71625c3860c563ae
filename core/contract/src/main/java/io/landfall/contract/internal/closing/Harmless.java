package io.landfall.contract.internal.closing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** A change of this part of a contract leaves closed periods alone, or {@code ClosedRules} checks it closer. Any other change is held. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface Harmless {}
