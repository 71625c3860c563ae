package io.landfall.job.blocking;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;

/** Queues that are served in turns, so that a long one does not hold up the others. Safe for several threads. */
public final class Turns<T> {
    /** None is empty, and the first has the next turn. */
    private final Map<String, Deque<T>> queues = new LinkedHashMap<>();

    private int size;

    /** Adds at the end of the named queue. */
    public synchronized void add(String queue, T element) {
        queues.computeIfAbsent(queue, name -> new ArrayDeque<>()).addLast(element);
        size++;
    }

    /** Adds at the front of the named queue. */
    public synchronized void addFirst(String queue, T element) {
        queues.computeIfAbsent(queue, name -> new ArrayDeque<>()).addFirst(element);
        size++;
    }

    /**
     * Removes the first element of the queue whose turn it is.
     *
     * @throws NoSuchElementException if there is none
     */
    public synchronized T next() {
        Map.Entry<String, Deque<T>> first = queues.entrySet().iterator().next();
        String name = first.getKey();
        Deque<T> queue = first.getValue();
        queues.remove(name);
        if (queue.size() > 1) {
            queues.put(name, queue);
        }
        size--;
        return queue.removeFirst();
    }

    /** Number of elements in all queues. */
    public synchronized int size() {
        return size;
    }

    /** All elements, queue by queue. */
    public synchronized List<T> toList() {
        return queues.values().stream().flatMap(Deque::stream).toList();
    }
}
