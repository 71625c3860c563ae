package io.landfall.contract.internal.formula;

import io.landfall.contract.internal.formula.FormulaText.Kind;
import io.landfall.contract.internal.formula.FormulaText.Token;
import io.landfall.contract.message.Message;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;

/**
 * A part of a parsed formula. A word is a call of a function, and a sign an operator; a dataset has its column as its only part.
 */
public record Node(Token token, List<Node> parts) {
    /** A call or an operator that is written otherwise, at the place of a token. */
    public static Node of(Kind kind, String name, Token place, Node... parts) {
        return new Node(new Token(kind, name, place.start(), place.end()), List.of(parts));
    }

    public Kind kind() {
        return token.kind();
    }

    public String text() {
        return token.text();
    }

    public Node part(int index) {
        return parts.get(index);
    }

    /** It and all that it contains. The value before {@code IN} is a part of each comparison, but comes once. */
    public List<Node> all() {
        List<Node> all = new ArrayList<>(List.of(this));
        Set<Node> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        for (int at = 0; at < all.size(); at++) {
            all.get(at).parts.stream().filter(seen::add).forEach(all::add);
        }
        return all;
    }

    /** Refuses a call with too few or too many values. */
    public void require(int min, int max) {
        if (parts.size() < min) {
            throw mistake(
                    Message.of("formula.few-values").with("function", text()).with("count", min));
        }
        if (parts.size() > max) {
            throw mistake(
                    Message.of("formula.many-values").with("function", text()).with("count", max));
        }
    }

    public FormulaException mistake(Message message) {
        return new FormulaException(message).at(token);
    }
}
