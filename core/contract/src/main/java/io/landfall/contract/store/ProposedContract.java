package io.landfall.contract.store;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.internal.proposal.Survey;
import io.landfall.contract.ledger.RejectedLine;
import io.landfall.contract.ledger.TableSample;
import io.landfall.contract.message.Message;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A contract that Landfall proposes for files that no dataset takes. It lies on HDFS until somebody accepts it.
 *
 * @param dataset name of the new dataset
 * @param yaml the contract
 * @param source path below the inbox of the file that it was drafted from; external text
 * @param rows rows of that file
 * @param passing how many of them the contract accepts
 * @param sample the first of these rows, as they would be stored
 * @param rejects the first of the others; none in proposals of earlier versions
 * @param questions what the file alone can't answer
 * @param names what somebody calls columns, by the names that their headers give
 * @param files paths below the inbox of files that move into the dataset's folder when the contract is accepted; external
 *     text
 * @param answered how many of the questions someone has answered; the others are open
 * @param edits what people changed, a list for each time; applied again to each new draft
 * @param survey all files that it is for; its type is internal, and proposals of earlier versions have none
 */
public record ProposedContract(
        String dataset,
        String yaml,
        String source,
        long rows,
        long passing,
        TableSample sample,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<RejectedLine> rejects,
        List<Question> questions,
        @JsonSetter(nulls = Nulls.AS_EMPTY) Map<String, String> names,
        List<String> files,
        int answered,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<List<Edit>> edits,
        Optional<Survey> survey) {
    public ProposedContract {
        rejects = List.copyOf(rejects);
        questions = List.copyOf(questions);
        names = Map.copyOf(names);
        files = List.copyOf(files);
        edits = edits.stream().map(List::copyOf).toList();
    }

    /** A proposal without a survey. */
    public ProposedContract(
            String dataset,
            String yaml,
            String source,
            long rows,
            long passing,
            TableSample sample,
            List<RejectedLine> rejects,
            List<Question> questions,
            Map<String, String> names,
            List<String> files,
            int answered,
            List<List<Edit>> edits) {
        this(
                dataset,
                yaml,
                source,
                rows,
                passing,
                sample,
                rejects,
                questions,
                names,
                files,
                answered,
                edits,
                Optional.empty());
    }

    public ProposedContract with(Survey other) {
        return new ProposedContract(
                dataset,
                yaml,
                source,
                rows,
                passing,
                sample,
                rejects,
                questions,
                names,
                files,
                answered,
                edits,
                Optional.of(other));
    }

    /** The paths below the inbox of all files that it is known to be for. */
    public List<String> paths() {
        return Stream.of(List.of(source), files, survey.map(Survey::paths).orElse(List.of()))
                .flatMap(List::stream)
                .distinct()
                .toList();
    }

    /** A proposal whose questions are all open. */
    public ProposedContract(
            String dataset,
            String yaml,
            String source,
            long rows,
            long passing,
            TableSample sample,
            List<RejectedLine> rejects,
            List<Question> questions,
            Map<String, String> names,
            List<String> files) {
        this(dataset, yaml, source, rows, passing, sample, rejects, questions, names, files, 0, List.of());
    }

    /** The same proposal, of which the first questions are answered. */
    public ProposedContract withAnswered(int count) {
        return new ProposedContract(
                dataset,
                yaml,
                source,
                rows,
                passing,
                sample,
                rejects,
                questions,
                names,
                files,
                Math.min(count, questions.size()),
                edits,
                survey);
    }

    /** The same proposal with other edits, which its document has once it is drafted again. */
    public ProposedContract withEdits(List<List<Edit>> all) {
        return new ProposedContract(
                dataset, yaml, source, rows, passing, sample, rejects, questions, names, files, answered, all, survey);
    }

    public ProposedContract withEdit(List<Edit> further) {
        return withEdits(Stream.concat(edits.stream(), Stream.of(further)).toList());
    }

    public byte[] document() {
        return yaml.getBytes(StandardCharsets.UTF_8);
    }

    /** The contract, read from its document. */
    public DatasetContract contract() {
        return ContractReader.read(dataset + ContractReader.SUFFIX, document());
    }

    /** The places of the answers that someone gave. */
    public List<Integer> given() {
        return questions.stream().limit(answered).map(Question::chosen).toList();
    }

    /**
     * A question with the answer that the contract assumes.
     *
     * @param text the question; has external text in it
     * @param answers what may be answered
     * @param chosen place of the assumed answer
     */
    public record Question(
            String text,
            List<String> answers,
            int chosen,
            Message coded,
            @JsonSetter(nulls = Nulls.AS_EMPTY) List<Message> codedAnswers) {
        public Question {
            answers = List.copyOf(answers);
            coded = coded.beside(text);
            codedAnswers = Message.beside(codedAnswers, answers);
        }

        /** Takes the English texts from the messages. */
        public Question(Message text, List<Message> answers, int chosen) {
            this(text.english(), Message.inEnglish(answers), chosen, text, answers);
        }

        /** For programs that write text without codes. */
        public Question(String text, List<String> answers, int chosen) {
            this(text, answers, chosen, Message.NONE, List.of());
        }
    }

    public ProposedContract withFile(String path) {
        List<String> more = new ArrayList<>(files);
        more.add(path);
        return new ProposedContract(
                dataset, yaml, source, rows, passing, sample, rejects, questions, names, more, answered, edits, survey);
    }
}
