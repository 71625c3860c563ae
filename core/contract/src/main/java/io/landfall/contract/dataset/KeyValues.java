package io.landfall.contract.dataset;

import java.util.HashMap;
import java.util.Map;

/** The values of {@link ContractKeys} in one contract. A default is not kept, so writing it out gives an equal contract. */
public record KeyValues(Map<String, Object> byProperty) {
    /** Only defaults. */
    public static final KeyValues NONE = new KeyValues(Map.of());

    public KeyValues {
        byProperty = Map.copyOf(byProperty);
    }

    @SuppressWarnings("unchecked") // "with" stores a value of the key's type
    public <T> T get(ContractKey<T> key) {
        return (T) byProperty.getOrDefault(key.property(), key.defaultValue());
    }

    /** The same with another value, which must be immutable. */
    public <T> KeyValues with(ContractKey<T> key, T value) {
        Map<String, Object> values = new HashMap<>(byProperty);
        values.put(key.property(), value);
        values.remove(key.property(), key.defaultValue());
        return new KeyValues(values);
    }
}
