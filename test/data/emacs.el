;;; Prints what a user of Emacs sees with the recipe from the manual.  -*- lexical-binding: t -*-
(require 'yaml-mode)
(require 'eglot)
(setq eglot-sync-connect t
      eglot-connect-timeout 120
      jsonrpc-default-request-timeout 120
      comp-enable-subr-trampolines nil
      create-lockfiles nil)

(defun say (&rest arguments)
  (princ (concat (apply #'format arguments) "\n")))

(defun wait-for (what condition)
  "Processes messages until CONDITION holds.  Batch mode has no command loop that would run the hooks."
  (with-timeout (120 (error "Timed out waiting for %s" what))
    (while (not (funcall condition))
      (run-hooks 'post-command-hook)
      (accept-process-output nil 0.05))))

(defun go-to-last-line ()
  (goto-char (1- (point-max)))
  (buffer-substring-no-properties (line-beginning-position) (point)))

(let ((root default-directory))
  (find-file "web/inventory.yaml")
  (wait-for "the server" #'eglot-managed-p)
  (flymake-start)
  (wait-for "diagnostics" #'flymake-diagnostics)
  (dolist (start (sort (mapcar #'flymake-diagnostic-beg (flymake-diagnostics)) #'<))
    (say "diagnostic on line %d" (line-number-at-pos start)))

  (go-to-last-line)
  (dolist (label (all-completions "" (nth 2 (eglot-completion-at-point))))
    (say "offered %s" label))
  (completion-at-point)
  (say "completed%s" (go-to-last-line))

  (search-backward "vpc_id")
  (xref-find-definitions (xref-backend-identifier-at-point 'eglot))
  (say "defined on line %d of %s" (line-number-at-pos) (file-relative-name buffer-file-name root))

  (wait-for "the server" #'eglot-managed-p)
  ;; Eglot asks before it edits files that are not open.
  (advice-add 'y-or-n-p :override #'identity)
  (eglot-rename "vpc")
  (find-file (expand-file-name "db/inventory.yaml" root))
  (say "renamed%s" (go-to-last-line))

  (dolist (file (split-string (getenv "HOVERED_FILES")))
    (find-file (expand-file-name file root))
    (wait-for file #'eglot-managed-p)
    (search-forward "_po")
    (let ((answer (format "%S" (jsonrpc-request (eglot-current-server) :textDocument/hover
                                                (eglot--TextDocumentPositionParams)))))
      (say "%s shows %s" file (if (string-match "80[0-9][0-9]" answer) (match-string 0 answer) answer))))
  (say "servers %d" (seq-count #'process-id (process-list))))
